/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.tls.CertificateNames;
import io.github.election4j.transport.socket.tls.KeyPairFile;
import io.github.election4j.transport.socket.tls.Keys;
import io.github.election4j.transport.socket.tls.PeerCheck;
import io.github.election4j.transport.socket.tls.TlsConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * The TLS settings of a {@link SocketTransport}, with mutual authentication.
 *
 * <p>Each side needs a certificate with its key. It also needs the certificate authorities that it
 * trusts or, without an authority, the fingerprints of the certificates that it trusts.
 * Alternatively, an {@link SSLContext} provides both.
 *
 * <p>Given neither authorities nor pins, a self-signed certificate is its own authority, so all
 * members can share one file. A renewed certificate with the same key works beside the old one,
 * even with another subject.
 *
 * <p>A certificate identifies its owner by its subject alternative names:
 *
 * <ul>
 *   <li>a member by the URI {@code election://GROUP/ID}. Letters, digits, {@code .}, {@code _} and
 *       {@code -} stand for themselves, a colon is written {@code %3A}, and a dot at the end of the
 *       group {@code %2E}. The holder can act only as this member of this group; a certificate may
 *       identify several members.
 *   <li>every member of one group by the URI {@code election://GROUP/*}, so that one certificate
 *       serves all {@linkplain io.github.election4j.ElectionBuilder#replicas(String) replicas}. The
 *       holder can act as any member of this group.
 *   <li>an operator by the URI {@code election://GROUP?role=operator}. A member with {@code
 *       allowAdmin(TLS)} accepts admin commands only from such a certificate; a member's
 *       certificate is not enough. Any certificate of the group is enough to ask for the status,
 *       and by default to send admin commands from the member's own machine.
 *   <li>by a DNS name, if {@link Builder#memberDnsName} or {@link Builder#operatorDnsName} sets a
 *       pattern for such names.
 * </ul>
 *
 * <p>The wildcard counts only as the whole id: there is none for groups, for parts of ids, or in
 * DNS names. A process with several groups needs a URI for each group, unless it uses DNS names.
 * The JDK refuses certificates above 32 KiB, which is about 1,300 short names, unless {@code
 * jdk.tls.maxHandshakeMessageSize} allows more. If an authority has issued a member's certificate
 * with an extended key usage, that usage must allow both {@code serverAuth} and {@code clientAuth},
 * or the member does not start. Pinned and self-signed certificates may have any usage.
 *
 * <p>A chain expires with its earliest certificate, which may be an intermediate. The JDK does not
 * check the dates of trusted authorities, so an authority is trusted until you remove it. With
 * pins, only the dates of the pinned certificate count, and not those of its issuers.
 *
 * <p>A private key in PEM must be PKCS#8 without a passphrase. A PEM block is skipped if its {@code
 * BEGIN} line starts with {@code #}, {@code ;} or {@code //}. A file is refused if that line starts
 * with other text, if a block is inside a C or XML comment that opens at the start of a line, or if
 * only the later lines of a block are commented out.
 *
 * <p>A member checks the files for changes when a connection is made, unless it has done so within
 * the last second. New connections use the changed files as soon as the member has read them.
 * Existing connections keep working, so neither a new certificate nor a new authority causes a
 * failover. If the changed files cannot be used, the member logs a warning and keeps using their
 * previous contents. Pins and the password of a key store cannot change while the member runs.
 *
 * <p>Only TLS 1.3 is enabled unless {@link Builder#allowTls12} is called. By default, certificate
 * revocation lists are not checked. With an {@link SSLContext}, the context's trust manager decides
 * on revocation and on the dates of certificates.
 *
 * <p>Immutable; may be shared by transports. Members of several groups can share a port even if
 * each member has built its own instance with the same paths and options.
 *
 * @since 0.1
 */
public final class SocketTls {

  private final TlsConfig config;

  private SocketTls(TlsConfig config) {
    this.config = config;
  }

  /**
   * Returns a builder for TLS settings.
   *
   * @return a new builder; never null
   */
  public static Builder builder() {
    return new Builder();
  }

  TlsConfig config() {
    return config;
  }

  /**
   * Checks the certificate of a member, as {@code election run --check} does. The certificate must
   * identify the member, and must not have expired. Unless pins are used, the intermediate
   * certificates in its chain must not have expired either, and a certificate from an authority
   * must allow both client and server authentication. Blocks to read the files.
   *
   * <p>Does not check whether the peers trust the certificate, or whether its validity has begun.
   * An {@link SSLContext} is not checked.
   *
   * @param group the name of the cluster; not null
   * @param memberId the member; not null
   * @throws IOException if the files cannot be used, or a check fails; the message says what to do
   * @since 0.1
   */
  public void requireUsableBy(String group, String memberId) throws IOException {
    config.read(List.of(new Hello(group, memberId, 0)));
  }

  /**
   * Collects the certificate, the key and the trusted certificates of a {@link SocketTls}. Not
   * thread-safe.
   *
   * @since 0.1
   */
  public static final class Builder {

    private Optional<SSLContext> context = Optional.empty();
    private Optional<TlsConfig.Source<KeyPairFile.KeyPair>> keys = Optional.empty();
    private List<Path> keyFiles = List.of();
    private final Set<Path> files = new LinkedHashSet<>();
    private Optional<Path> authority = Optional.empty();
    private final Set<String> pins = new HashSet<>();
    private CertificateNames names = CertificateNames.URIS;
    private boolean tls12;

    private Builder() {}

    /**
     * Sets the certificate and its private key from PEM files. Replaces the certificate of an
     * earlier call of this method or of {@link #keyStore}.
     *
     * @param chain a file with the certificate first, followed by the certificates of its issuers;
     *     the trusted authority's own certificate is optional; not null
     * @param key a file with the key in PKCS#8, without a passphrase; may be the same file; not
     *     null
     * @return this builder
     */
    public Builder certificate(Path chain, Path key) {
      Objects.requireNonNull(chain, "chain");
      Objects.requireNonNull(key, "key");
      keys = Optional.of(() -> KeyPairFile.pem(chain, key));
      keyFiles = List.of(chain, key);
      files.addAll(keyFiles);
      return this;
    }

    /**
     * Sets the certificate and its private key from a PKCS12 key store with exactly one key.
     * Replaces the certificate of an earlier call of this method or of {@link #certificate}.
     *
     * @param file the key store, for example from {@code keytool}; not null
     * @param password the password of the file and of the key; copied, and kept for reloading the
     *     file when it changes; not null
     * @return this builder
     */
    public Builder keyStore(Path file, char[] password) {
      Objects.requireNonNull(file, "file");
      char[] kept = password.clone();
      keys = Optional.of(() -> KeyPairFile.keyStore(file, kept));
      keyFiles = List.of(file);
      files.add(file);
      return this;
    }

    /**
     * Uses the keys and the trusted certificates of an {@link SSLContext}. The names in a peer's
     * certificate are still checked. Nothing is reloaded.
     *
     * @param ready initialised with the member's key, and with the certificates to trust; not null
     * @return this builder
     */
    public Builder context(SSLContext ready) {
      context = Optional.of(ready);
      return this;
    }

    /**
     * Trusts the certificates that the given certificate authorities have issued.
     *
     * @param file the certificates of one or more authorities, in PEM; not null
     * @return this builder
     */
    public Builder authority(Path file) {
      authority = Optional.of(file);
      files.add(file);
      return this;
    }

    /**
     * Trusts one certificate by its fingerprint, for clusters without a certificate authority. Call
     * this method once for the certificate of each member and operator. A renewed certificate has a
     * new fingerprint, and so needs a new pin.
     *
     * @param sha256 the certificate's fingerprint: 64 hexadecimal digits, with or without colons;
     *     not null
     * @return this builder
     * @throws IllegalArgumentException if the fingerprint is malformed
     */
    public Builder pin(String sha256) {
      pins.add(PeerCheck.pin(sha256));
      return this;
    }

    /**
     * Also accepts a DNS name in a certificate as the identity of a member. This works only for ids
     * that consist of lower-case letters, digits, {@code _} and {@code -}.
     *
     * @param pattern the form of the name, with {@code {id}} and optionally {@code {group}}, for
     *     example {@code {id}.{group}.example.org}; not null. Without {@code {group}}, one name is
     *     valid in all groups
     * @return this builder
     * @throws IllegalArgumentException if the pattern does not contain {@code {id}} once
     */
    public Builder memberDnsName(String pattern) {
      if (pattern.split("\\{id}", -1).length != 2) {
        throw new IllegalArgumentException(
            "pattern is '%s'; expected one that has {id} once, such as {id}.example.org"
                .formatted(pattern));
      }
      names = new CertificateNames(Optional.of(pattern), names.operatorPattern());
      return this;
    }

    /**
     * Also accepts a DNS name in a certificate as the identity of an operator.
     *
     * @param pattern the name, optionally with {@code {group}}; not null. Without {@code {group}},
     *     one name is valid in all groups
     * @return this builder
     */
    public Builder operatorDnsName(String pattern) {
      names = new CertificateNames(names.memberPattern(), Optional.of(pattern));
      return this;
    }

    /**
     * Also enables TLS 1.2, for peers that do not support TLS 1.3.
     *
     * @return this builder
     */
    public Builder allowTls12() {
      tls12 = true;
      return this;
    }

    /**
     * Creates the TLS settings, and reads the files to check that they can be used. Blocks.
     *
     * @return the settings; never null
     * @throws IOException if a file cannot be read, or its contents cannot be used, as with a
     *     certificate that is not self-signed and has neither an authority nor a pin; the message
     *     says what to do
     * @throws IllegalArgumentException if the certificate is missing, if both an authority and pins
     *     are given, or if an {@link SSLContext} is given together with a certificate, an authority
     *     or a pin
     */
    public SocketTls build() throws IOException {
      if (context.isPresent() == keys.isPresent()) {
        throw new IllegalArgumentException(
            context.isPresent()
                ? "both an SSLContext and a certificate are given; expected only one of them"
                : "no certificate is given; expected a certificate with its key, or an SSLContext");
      }
      if (context.isPresent() && (authority.isPresent() || !pins.isEmpty())) {
        throw new IllegalArgumentException(
            "a certificate authority or a pin is given together with an SSLContext; expected"
                + " neither, because the context decides which certificates are trusted");
      }
      if (authority.isPresent() && !pins.isEmpty()) {
        throw new IllegalArgumentException(
            "both a certificate authority and pins are given; expected only one of them");
      }
      TlsConfig config = new TlsConfig(origin(), source(), List.copyOf(files), names, tls12);
      config.read(List.of());
      return new SocketTls(config);
    }

    private TlsConfig.Origin origin() {
      return new TlsConfig.Origin(
          context.isPresent() ? List.of(context.get()) : absolute(keyFiles),
          authority.isPresent()
              ? absolute(List.of(authority.get()))
              : pins.stream().sorted().toList());
    }

    private static List<Path> absolute(List<Path> paths) {
      return paths.stream().map(Path::toAbsolutePath).toList();
    }

    private TlsConfig.Source<Keys> source() {
      if (context.isPresent()) {
        Keys given = new Keys(context.get(), List.of(), false);
        return () -> given;
      }
      TlsConfig.Source<KeyPairFile.KeyPair> own = keys.orElseThrow();
      Optional<Path> trusted = authority;
      Set<String> pinned = Set.copyOf(pins);
      return () -> {
        KeyPairFile.KeyPair pair = own.read();
        PeerCheck check =
            trusted.isPresent()
                ? PeerCheck.authorities(KeyPairFile.certificates(trusted.get()))
                : pinned.isEmpty()
                    ? PeerCheck.ownAuthority(pair.chain().getFirst())
                    : PeerCheck.pins(pinned);
        return Keys.create(pair, check);
      };
    }
  }
}
