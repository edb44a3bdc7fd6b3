/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.CertificateNames.Proof;
import io.github.election4j.transport.socket.ProtocolException.Fault;
import io.github.election4j.wire.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * TLS for {@link SocketTransport}, in which both sides prove who they are.
 *
 * <p>Needed are a certificate with its key, and whom to trust: the authorities that give members
 * their certificates, or, where there is no authority, the fingerprints of all members'
 * certificates. Or both are in an {@link SSLContext} that is handed in.
 *
 * <p>A certificate names its owner by its subject's alternative names:
 *
 * <ul>
 *   <li>a member by the URI {@code election://GROUP/ID}. Letters, digits, {@code .}, {@code _} and
 *       {@code -} stand for themselves, a colon is written {@code %3A}. With it the member speaks
 *       as this id in this group and as nobody else; a certificate may name several.
 *   <li>an operator by the URI {@code election://GROUP?role=operator}. Only with it orders are
 *       taken where a member says {@code allowAdmin(TLS)}; a member's certificate alone is none.
 *       Any certificate of the group is enough to ask for the status.
 *   <li>by a DNS name, if {@link Builder#memberDnsName} or {@link Builder#operatorDnsName} says how
 *       such names are made.
 * </ul>
 *
 * <p>The files are looked at again when a connection is made, at most once a second, and a change
 * is used for this connection and those after it. Connections that stand stay, so that neither a
 * new certificate nor a new authority costs a leader its leadership. Files that cannot be used are
 * warned of, and what they held before goes on counting.
 *
 * <p>Only TLS 1.3 is spoken unless {@link Builder#allowTls12} is called. Lists of revoked
 * certificates are not asked for.
 *
 * <p>Immutable; may be shared by transports.
 *
 * @since 0.1
 */
public final class SocketTls {

  /** Reads something as it is now. */
  @FunctionalInterface
  private interface Source<T> {
    T read() throws IOException, GeneralSecurityException;
  }

  private final Source<Keys> source;

  /** What the source reads. */
  private final List<Path> files;

  private final CertificateNames names;
  private final boolean tls12;

  /** The keys in the files when these looked so. */
  private record Read(List<String> stamps, Keys keys, Optional<Function<String, Proof>> proofs) {}

  private volatile Optional<Read> last = Optional.empty();

  private SocketTls(Source<Keys> source, Builder builder) {
    this.source = source;
    this.files = List.copyOf(builder.files);
    this.names = builder.names;
    this.tls12 = builder.tls12;
  }

  /**
   * Begins a description.
   *
   * @return a new builder; never null
   */
  public static Builder builder() {
    return new Builder();
  }

  CertificateNames names() {
    return names;
  }

  /** The versions that are spoken, as the JDK names them. */
  String[] protocols() {
    return tls12 ? new String[] {"TLSv1.3", "TLSv1.2"} : new String[] {"TLSv1.3"};
  }

  static X509Certificate certificate(SSLSession session) throws SSLException {
    try {
      return (X509Certificate) session.getPeerCertificates()[0];
    } catch (SSLPeerUnverifiedException nothingShown) {
      throw new SSLException("Empty certificate chain", nothingShown);
    }
  }

  /**
   * Finds out whether a member can use the certificate, as {@code election run --check} does: it
   * names the member, has not expired, and may be shown by both sides of a connection. Reads the
   * files, and so blocks. Of a context that was handed in nothing is known.
   *
   * @param group the name of the cluster; not null
   * @param memberId the member; not null
   * @throws IOException if it cannot; the message says what to do
   * @since 0.1
   */
  public void requireUsableBy(String group, String memberId) throws IOException {
    read(List.of(new Hello(group, memberId, 0))).requireBothUses();
  }

  /**
   * Reads the files, if they have changed since.
   *
   * @throws IOException if they cannot be used, or the certificate is not one that others accept of
   *     all these speakers
   */
  Keys read(List<Hello> speakers) throws IOException {
    List<String> stamps = stamps();
    Optional<Read> known = last.filter(before -> before.stamps().equals(stamps));
    // To open a key store takes a tenth of a second.
    Keys keys = known.isPresent() ? known.get().keys() : readFiles();
    Read read = known.orElseGet(() -> new Read(stamps, keys, keys.own().map(names::proofsOf)));
    last = Optional.of(read);
    if (read.proofs().isPresent()) {
      for (Hello speaker : speakers) {
        keys.requireUsable(speaker, read.proofs().get().apply(speaker.group()));
      }
    }
    return keys;
  }

  /** How the files look from outside: one that was replaced looks different. */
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
          "TLS cannot be used with this key and these certificates (%s); make them again");
    }
  }

  /** The key and the certificates that handshakes are made with. */
  record Keys(SSLContext context, Optional<X509Certificate> own) {

    static final String PLAIN_PEER =
        "it speaks plain TCP; expected TLS: give a certificate to all members and operators, or to"
            + " none";

    private static final String ALERT = "Received fatal alert: ";

    private static final String ANY_USE = "2.5.29.37.0";

    /** Those of a server and of a client. */
    private static final List<String> BOTH_USES = List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

    /** How many days before the end a person is warned, the last first. */
    private static final List<Integer> WARNINGS = List.of(0, 1, 7, 30);

    /** A certificate with a shorter life is renewed by a program, and always ends soon. */
    private static final Duration SHORT_LIFE = Duration.ofDays(2);

    /** A warning of the certificate's end, if that is near; the same text until a day ends. */
    Optional<String> expiryWarning(Instant now) {
      if (own.isEmpty()) {
        return Optional.empty();
      }
      Instant end = own.get().getNotAfter().toInstant();
      boolean brief = own.get().getNotBefore().toInstant().plus(SHORT_LIFE).isAfter(end);
      return WARNINGS.stream()
          .filter(days -> (days == 0 || !brief) && !end.isAfter(now.plus(Duration.ofDays(days))))
          .findFirst()
          .map(
              days ->
                  "the own certificate %s at %s: no connection can be made from then on; replace its file, which is read again"
                      .formatted(
                          days == 0 ? "has expired" : "expires within %d days,".formatted(days),
                          end));
    }

    /** Takes what the own certificate proves in the group of the speaker. */
    void requireUsable(Hello speaker, Proof proof) throws IOException {
      if (!proof.isOf(speaker)) {
        throw new IOException(
            "the certificate names %s; expected %s among its subject's alternative names"
                .formatted(
                    proof.names(),
                    speaker.isOperator()
                        ? CertificateNames.operatorUri(speaker.group())
                        : CertificateNames.uri(speaker.group(), speaker.memberId())));
      }
      // An operator learns from the member's refusal that the member lives.
      Instant end = own.orElseThrow().getNotAfter().toInstant();
      if (!speaker.isOperator() && end.isBefore(Instant.now())) {
        throw new IOException(
            "the certificate expired at %s; expected one that is valid: make a new one, or see whether the clock is right"
                .formatted(end));
      }
    }

    /** A member calls and is called. */
    void requireBothUses() throws IOException {
      try {
        List<String> uses = own.isPresent() ? own.get().getExtendedKeyUsage() : null;
        if (uses != null && !uses.contains(ANY_USE) && !uses.containsAll(BOTH_USES)) {
          throw new IOException(
              "the certificate has the extended key usage %s; expected both serverAuth and clientAuth, or none: a member calls and is called"
                  .formatted(uses.contains(BOTH_USES.getFirst()) ? "serverAuth alone" : uses));
        }
      } catch (CertificateParsingException unreadable) {
        throw new IOException("the certificate's extended key usage cannot be read", unreadable);
      }
    }

    /** This side's certificate, for a person that finds out why it is not accepted. */
    String describeOwn() {
      return own.map(
              certificate ->
                  "it names %s, is valid from %s to %s, and was issued by '%s'"
                      .formatted(
                          CertificateNames.describe(certificate),
                          certificate.getNotBefore().toInstant(),
                          certificate.getNotAfter().toInstant(),
                          PlainText.line(certificate.getIssuerX500Principal().getName())))
          .orElse("it is one of the context that was handed in");
    }

    /**
     * Explains a failed handshake to the person that puts it right: the other side's fault, or this
     * side's in the words of the other one. The JDK's own messages are for those who know its
     * source.
     */
    ProtocolException explain(SSLException fault) {
      String message = PlainText.line(Failures.describe(fault));
      String text;
      if (message.contains(ALERT)) {
        text = explainAlert(message.substring(message.indexOf(ALERT) + ALERT.length()));
      } else if (message.contains("Empty") && message.contains("certificate chain")) {
        text = "it shows no certificate; expected one that names a member or an operator";
      } else if (message.contains("unrecognized SSL message")) {
        text = PLAIN_PEER;
      } else {
        // The JDK wraps the result of the certificate's check once or twice.
        text =
            Failures.causes(fault)
                .filter(CertificateException.class::isInstance)
                .findFirst()
                .map(Failures::describe)
                .orElse("its handshake of TLS failed: " + message);
      }
      return new ProtocolException(Fault.TLS, text);
    }

    private String explainAlert(String alert) {
      if (alert.contains("certificate") || alert.contains("unknown_ca")) {
        return "it does not accept this side's certificate (%s): %s; its own log says more"
            .formatted(alert, describeOwn());
      }
      return switch (alert) {
        case "handshake_failure", "protocol_version", "insufficient_security" ->
            "it and this side have no version or algorithm of TLS in common (%s)".formatted(alert);
        default -> "it ended TLS (%s)".formatted(alert);
      };
    }
  }

  /**
   * Whether a certificate is one to trust: by its authority, or because it is pinned. Its names are
   * another question, which {@link CertificateNames} answers. People on this side read what this
   * throws; the other side gets an alert without words.
   */
  static final class PeerCheck implements X509TrustManager {

    /** Empty where certificates are pinned. */
    private final Optional<X509TrustManager> authorities;

    private final Set<String> pins;

    private PeerCheck(Optional<X509TrustManager> authorities, Set<String> pins) {
      this.authorities = authorities;
      this.pins = pins;
    }

    /** Trusts whom these authorities have given a certificate. */
    static PeerCheck authorities(List<X509Certificate> authorities)
        throws GeneralSecurityException, IOException {
      KeyStore anchors = KeyStore.getInstance("PKCS12");
      anchors.load(null, null);
      for (X509Certificate authority : authorities) {
        anchors.setCertificateEntry(fingerprint(authority), authority);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(anchors);
      return new PeerCheck(Optional.of((X509TrustManager) factory.getTrustManagers()[0]), Set.of());
    }

    /** Trusts these certificates and no other. */
    static PeerCheck pins(Set<String> pins) {
      return new PeerCheck(Optional.empty(), pins);
    }

    private void check(X509Certificate[] chain, String kind, boolean ofClient)
        throws CertificateException {
      // Pinned certificates end as others do.
      Instant now = Instant.now();
      Instant begin = chain[0].getNotBefore().toInstant();
      Instant end = chain[0].getNotAfter().toInstant();
      if (now.isAfter(end)) {
        throw dated("its certificate expired at %s".formatted(end));
      }
      if (now.isBefore(begin)) {
        throw dated("its certificate is not valid before %s; is a clock wrong?".formatted(begin));
      }
      if (authorities.isEmpty() && !pins.contains(fingerprint(chain[0]))) {
        throw new CertificateException(
            "its certificate has the fingerprint %s; expected one of those that are pinned"
                .formatted(fingerprint(chain[0])));
      }
      try {
        if (authorities.isPresent() && ofClient) {
          authorities.get().checkClientTrusted(chain, kind);
        } else if (authorities.isPresent()) {
          authorities.get().checkServerTrusted(chain, kind);
        }
      } catch (CertificateException untrusted) {
        throw new CertificateException(
            "its certificate, issued by '%s', is not one that an authority of this side's has given (%s)"
                .formatted(
                    PlainText.line(chain[0].getIssuerX500Principal().getName()),
                    PlainText.line(
                        Failures.describe(Failures.causes(untrusted).toList().getLast()))),
            untrusted.getCause());
      }
    }

    /** The reason becomes the alert that is sent, which stands for both ends of a certificate. */
    private static CertificateException dated(String text) {
      return new CertificateException(
          text, new CertPathValidatorException(text, null, null, -1, BasicReason.EXPIRED));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind)
        throws CertificateException {
      check(chain, kind, true);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind)
        throws CertificateException {
      check(chain, kind, false);
    }

    /** Nobody is told whom this side trusts. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }

    /**
     * Reads what {@code openssl x509 -fingerprint -sha256} or {@code keytool -printcert} prints,
     * and gives it as {@link #fingerprint} does.
     */
    static String pin(String text) {
      String digits = text.replace(":", "").toLowerCase(Locale.ROOT);
      if (!digits.matches("[0-9a-f]{64}")) {
        throw new IllegalArgumentException(
            "pin is '%s'; expected the SHA-256 of a certificate: 64 hexadecimal digits, perhaps with colons between them"
                .formatted(text));
      }
      return digits;
    }

    static String fingerprint(X509Certificate certificate) {
      try {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
        return HexFormat.of().formatHex(digest);
      } catch (GeneralSecurityException broken) {
        throw new IllegalStateException("every Java runtime has SHA-256", broken);
      }
    }
  }

  /**
   * Describes TLS. Not thread-safe.
   *
   * @since 0.1
   */
  public static final class Builder {

    private Optional<SSLContext> context = Optional.empty();
    private Optional<Source<KeyPairFile.KeyPair>> keys = Optional.empty();
    private final Set<Path> files = new LinkedHashSet<>();
    private Optional<Path> authority = Optional.empty();
    private final Set<String> pins = new HashSet<>();
    private CertificateNames names = CertificateNames.URIS;
    private boolean tls12;

    private Builder() {}

    /**
     * Gives the certificate and its key as PEM.
     *
     * @param chain a file with the certificate first, then those of its issuers up to, or without,
     *     the authority that others trust; not null
     * @param key a file with the key in PKCS#8, without a passphrase; may be the same file; not
     *     null
     * @return this builder
     */
    public Builder certificate(Path chain, Path key) {
      Objects.requireNonNull(chain, "chain");
      Objects.requireNonNull(key, "key");
      keys = Optional.of(() -> KeyPairFile.pem(chain, key));
      files.addAll(List.of(chain, key));
      return this;
    }

    /**
     * Gives the certificate and its key as PKCS12, with one key in it.
     *
     * @param file what {@code keytool} makes; not null
     * @param password of the file and of the key; copied, and kept for when the file changes; not
     *     null
     * @return this builder
     */
    public Builder keyStore(Path file, char[] password) {
      Objects.requireNonNull(file, "file");
      char[] kept = password.clone();
      keys = Optional.of(() -> KeyPairFile.keyStore(file, kept));
      files.add(file);
      return this;
    }

    /**
     * Takes keys and trust from a context. Whom the context trusts is trusted, and what the
     * certificate names counts as always; nothing is read again.
     *
     * @param ready initialised with the member's key, and with whom to trust; not null
     * @return this builder
     */
    public Builder context(SSLContext ready) {
      context = Optional.of(ready);
      return this;
    }

    /**
     * Trusts whom an authority has given a certificate.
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
     * Trusts one certificate, where there is no authority. Called once for the certificate of each
     * member and operator.
     *
     * @param sha256 the certificate's fingerprint: 64 hexadecimal digits, perhaps with colons
     *     between them; not null
     * @return this builder
     * @throws IllegalArgumentException if it is none
     */
    public Builder pin(String sha256) {
      pins.add(PeerCheck.pin(sha256));
      return this;
    }

    /**
     * Lets members be named by DNS names too. DNS does not tell upper from lower case, so that only
     * ids in lower case, without a dot, can be named so.
     *
     * @param pattern how such a name is made, with {@code {id}} and perhaps {@code {group}}, for
     *     example {@code {id}.{group}.example.org}; not null
     * @return this builder
     * @throws IllegalArgumentException if it does not contain {@code {id}} once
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
     * Lets operators be named by a DNS name too.
     *
     * @param pattern the name, perhaps with {@code {group}}; not null
     * @return this builder
     */
    public Builder operatorDnsName(String pattern) {
      names = new CertificateNames(names.memberPattern(), Optional.of(pattern));
      return this;
    }

    /**
     * Speaks TLS 1.2 too, for others that do not have TLS 1.3.
     *
     * @return this builder
     */
    public Builder allowTls12() {
      tls12 = true;
      return this;
    }

    /**
     * Makes the description, and reads the files to see that they can be used. Blocks.
     *
     * @return TLS as it was described; never null
     * @throws IOException if a file cannot be read, or what it holds cannot be used; the message
     *     says what to do
     * @throws IllegalArgumentException if something is missing, or was given in two ways
     */
    public SocketTls build() throws IOException {
      if (context.isPresent() == keys.isPresent()) {
        throw new IllegalArgumentException(
            context.isPresent()
                ? "a context and a certificate are given; expected one of them"
                : "no certificate is given; expected one with its key, or a context");
      }
      if (context.isPresent() && (authority.isPresent() || !pins.isEmpty())) {
        throw new IllegalArgumentException(
            "an authority or a pin is given beside a context; expected the context alone to say"
                + " whom it trusts");
      }
      if (keys.isPresent() && authority.isPresent() == !pins.isEmpty()) {
        throw new IllegalArgumentException(
            authority.isPresent()
                ? "an authority and pins are given; expected one of them"
                : "nobody is trusted; expected an authority, or a pin for each other certificate");
      }
      SocketTls tls = new SocketTls(source(), this);
      Keys unused = tls.read(List.of());
      return tls;
    }

    private Source<Keys> source() {
      if (context.isPresent()) {
        Keys given = new Keys(context.get(), Optional.empty());
        return () -> given;
      }
      Source<KeyPairFile.KeyPair> own = keys.orElseThrow();
      Optional<Path> trusted = authority;
      Set<String> pinned = Set.copyOf(pins);
      return () -> {
        KeyPairFile.KeyPair pair = own.read();
        PeerCheck check =
            trusted.isPresent()
                ? PeerCheck.authorities(KeyPairFile.certificates(trusted.get()))
                : PeerCheck.pins(pinned);
        SSLContext made = SSLContext.getInstance("TLS");
        made.init(
            new KeyManager[] {new KeyPairFile.OwnKey(pair)}, new TrustManager[] {check}, null);
        return new Keys(made, Optional.of(pair.own()));
      };
    }
  }
}
