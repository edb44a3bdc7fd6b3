/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.log.Failures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The content of the exported {@code SocketTls}: where keys come from, how certificates name their
 * owners, and which versions of TLS are allowed. It caches the keys until a file changes. For any
 * thread.
 */
public final class TlsConfig {

  /** Reads something from files. */
  @FunctionalInterface
  public interface Source<T> {
    T read() throws IOException, GeneralSecurityException;
  }

  /** The keys, and the attributes that the files had before they were read. */
  private record Cached(List<String> stamps, Keys keys, Optional<Function<String, Proof>> proofs) {}

  /**
   * What the keys and the trust are made from. Equal origins give the same keys.
   *
   * @param keys the absolute paths of certificate and key, or the user's context
   * @param trust the absolute path of the authorities, or the sorted pins; empty if the certificate
   *     is its own authority
   */
  public record Origin(List<?> keys, List<?> trust) {}

  private final Origin origin;
  private final Source<Keys> source;
  private final List<Path> files;
  private final CertificateNames names;
  private final boolean tls12;
  private volatile Optional<Cached> cached = Optional.empty();

  /** {@code files} are those that the source reads. */
  public TlsConfig(
      Origin origin, Source<Keys> source, List<Path> files, CertificateNames names, boolean tls12) {
    this.origin = origin;
    this.source = source;
    this.files = files;
    this.names = names;
    this.tls12 = tls12;
  }

  /** Names what differs from another configuration; empty if each can stand in for the other. */
  public List<String> differences(TlsConfig other) {
    List<String> differences = new ArrayList<>();
    if (!origin.keys().equals(other.origin.keys())) {
      differences.add("the source of the TLS certificate");
    }
    if (!origin.trust().equals(other.origin.trust())) {
      differences.add("the TLS authorities or pins");
    }
    if (!names.equals(other.names)) {
      differences.add("the TLS DNS names");
    }
    if (tls12 != other.tls12) {
      differences.add("the TLS versions");
    }
    return differences;
  }

  /** The allowed versions, as the JDK names them. */
  public String[] protocols() {
    return tls12 ? new String[] {"TLSv1.3", "TLSv1.2"} : new String[] {"TLSv1.3"};
  }

  /** What the other side's certificate proves in each group. */
  public Function<String, Proof> proofsOf(SSLSession session) throws SSLException {
    try {
      return names.proofsOf((X509Certificate) session.getPeerCertificates()[0]);
    } catch (SSLPeerUnverifiedException noCertificate) {
      throw new SSLException("Empty certificate chain", noCertificate);
    }
  }

  /** What this side's certificate proves in each group; empty if the session has none. */
  Optional<Function<String, Proof>> ownProofsOf(SSLSession session) {
    return Optional.ofNullable(session.getLocalCertificates())
        .map(chain -> names.proofsOf((X509Certificate) chain[0]));
  }

  /**
   * Returns the keys, and reads the files again if they have changed. Blocks.
   *
   * @throws IOException if the files are unusable, or the certificate does not name all the users
   */
  public Keys read(List<Hello> users) throws IOException {
    List<String> stamps = stamps();
    Optional<Cached> unchanged = cached.filter(before -> before.stamps().equals(stamps));
    // Opening a key store takes a tenth of a second.
    Keys keys = unchanged.isPresent() ? unchanged.get().keys() : readFiles();
    Cached current =
        unchanged.orElseGet(() -> new Cached(stamps, keys, keys.own().map(names::proofsOf)));
    cached = Optional.of(current);
    if (current.proofs().isPresent()) {
      for (Hello user : users) {
        keys.requireUsable(user, current.proofs().get().apply(user.group()));
      }
    }
    return keys;
  }

  /** The attributes by which a changed or replaced file is recognized. */
  private List<String> stamps() {
    List<String> stamps = new ArrayList<>();
    for (Path file : files) {
      try {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
        stamps.add("%s %d %s".formatted(found.lastModifiedTime(), found.size(), found.fileKey()));
      } catch (IOException missing) {
        stamps.add("missing");
      }
    }
    return stamps;
  }

  private Keys readFiles() throws IOException {
    try {
      return source.read();
    } catch (GeneralSecurityException unusable) {
      throw Failures.of(
          unusable,
          "TLS cannot be used with this key and these certificates (%s); create them again");
    }
  }
}
