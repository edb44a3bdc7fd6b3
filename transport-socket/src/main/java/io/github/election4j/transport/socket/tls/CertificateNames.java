/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

import io.github.election4j.wire.PlainText;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maps the subject alternative names of a certificate to members and operators. The URI {@code
 * election://GROUP/ID} names a member, and {@code election://GROUP?role=operator} an operator. The
 * id {@code *} stands for every member of the group. DNS names count only if they match one of the
 * patterns.
 */
public record CertificateNames(Optional<String> memberPattern, Optional<String> operatorPattern) {

  public static final CertificateNames URIS =
      new CertificateNames(Optional.empty(), Optional.empty());

  private static final String SCHEME = "election://";

  /** Group 1 is the election's group. Group 2 is the member id, and is absent for an operator. */
  private static final Pattern NAME =
      Pattern.compile(SCHEME + "([^/?#]*)(?:/([^?#]+)|/?\\?role=operator)");

  /** The kinds of alternative names, as {@link X509Certificate} numbers them. */
  private static final int DNS_NAME = 2;

  private static final int URI = 6;

  /** A message shows at most this many names. */
  private static final int MAX_SHOWN = 8;

  private record Name(int kind, String text) {}

  /** What a certificate proves in each group. It is parsed once, because it may name a thousand. */
  public Function<String, Proof> proofsOf(X509Certificate certificate) {
    Map<String, Set<String>> members = new HashMap<>();
    Set<String> withAnyMember = new HashSet<>();
    Set<String> operated = new HashSet<>();
    Set<String> hosts = new HashSet<>();
    for (Name name : names(certificate)) {
      Matcher uri = NAME.matcher(name.text());
      if (name.kind() == DNS_NAME) {
        hosts.add(lowerCase(name.text()));
      } else if (uri.matches() && uri.group(2) == null) {
        decode(uri.group(1)).ifPresent(operated::add);
      } else if (uri.matches() && uri.group(2).equals(Proof.ANY_MEMBER)) {
        decode(uri.group(1)).ifPresent(withAnyMember::add);
      } else if (uri.matches()) {
        decode(uri.group(1))
            .map(group -> members.computeIfAbsent(group, absent -> new HashSet<>()))
            .ifPresent(ids -> decode(uri.group(2)).ifPresent(ids::add));
      }
    }
    String described = describe(certificate);
    return group -> {
      Set<String> ids = new HashSet<>(members.getOrDefault(group, Set.of()));
      memberPattern.ifPresent(pattern -> ids.addAll(idsIn(hosts, withGroup(pattern, group))));
      boolean operator =
          operated.contains(group)
              || operatorPattern.filter(each -> hosts.contains(withGroup(each, group))).isPresent();
      // An escaped asterisk, %2A, is no wildcard.
      ids.remove(Proof.ANY_MEMBER);
      if (withAnyMember.contains(group)) {
        ids.add(Proof.ANY_MEMBER);
      }
      return new Proof(Set.copyOf(ids), operator, described);
    };
  }

  /** DNS names ignore case, so they can name only ids in lower case. */
  private static List<String> idsIn(Set<String> hosts, String pattern) {
    String[] around = pattern.split(Pattern.quote("{id}"), 2);
    Pattern host =
        Pattern.compile(Pattern.quote(around[0]) + "([a-z0-9_-]+)" + Pattern.quote(around[1]));
    return hosts.stream()
        .map(host::matcher)
        .filter(Matcher::matches)
        .map(found -> found.group(1))
        .toList();
  }

  private static String withGroup(String pattern, String group) {
    return lowerCase(pattern.replace("{group}", group));
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  /** {@code %XX} stands for a byte of UTF-8, as in any URI. */
  private static Optional<String> decode(String part) {
    try {
      return Optional.of(URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static List<Name> names(X509Certificate certificate) {
    try {
      return Stream.ofNullable(certificate.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .map(each -> new Name((Integer) each.get(0), each.get(1).toString()))
          .filter(name -> name.kind() == URI || name.kind() == DNS_NAME)
          .toList();
    } catch (CertificateParsingException unreadable) {
      return List.of();
    }
  }

  static String describe(X509Certificate certificate) {
    List<String> texts = names(certificate).stream().map(Name::text).toList();
    return texts.isEmpty() ? "nobody" : abridge(texts);
  }

  /** The groups in a certificate's URIs, in their order, for messages. */
  static List<String> groups(X509Certificate certificate) {
    return names(certificate).stream()
        .map(name -> NAME.matcher(name.text()))
        .filter(Matcher::matches)
        .flatMap(uri -> decode(uri.group(1)).stream())
        .distinct()
        .toList();
  }

  /** Joins the first {@link #MAX_SHOWN} texts into one line. */
  static String abridge(List<String> texts) {
    String shown = String.join(", ", texts.subList(0, Math.min(MAX_SHOWN, texts.size())));
    return PlainText.line(texts.size() > MAX_SHOWN ? shown + ", ..." : shown);
  }

  /** The URI that a member's certificate needs, for messages. */
  public static String uri(String group, String memberId) {
    return SCHEME + encode(group) + "/" + encode(memberId);
  }

  public static String anyMemberUri(String group) {
    return uri(group, Proof.ANY_MEMBER);
  }

  public static String operatorUri(String group) {
    return SCHEME + encode(group) + "?role=operator";
  }

  /**
   * Escapes the colon, the only character of a name that is reserved in a URI. Also escapes a final
   * dot, because the JDK rejects a certificate whose URI has a host that ends with one.
   */
  private static String encode(String name) {
    String encoded = name.replace(":", "%3A");
    return encoded.endsWith(".") ? encoded.substring(0, encoded.length() - 1) + "%2E" : encoded;
  }
}
