/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Base64;

/** Tokens and replies in the forms of Kubernetes. */
final class Samples {

  static final String SIGNATURE = "c2VjcmV0IHNpZ25hdHVyZSBvZiB0aGUgdG9rZW4";

  static final String CLAIMS =
      """
      {"aud":["https://kubernetes.default.svc"],"exp":1830000000,"kubernetes.io":{
        "namespace":"shop","node":{"name":"node-1","uid":"n1"},
        "pod":{"name":"report-a","uid":"uid-report-a"},
        "serviceaccount":{"name":"report","uid":"s1"},"warnafter":1800000000},
       "sub":"system:serviceaccount:shop:report"}\
      """;

  static final String RUNNING =
      """
      {"name":"app","state":{"running":{"startedAt":"2026-01-01T00:00:00Z"}},"lastState":{},
       "ready":false,"restartCount":0}\
      """;

  private Samples() {}

  static String token(String claims, String signature) {
    String payload = Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8));
    return "eyJhbGciOiJSUzI1NiJ9." + payload + "." + signature;
  }

  /** A running pod on {@code node-1}, with the one container {@code app}. */
  static String pod(String name, String ip) {
    return """
    {"metadata":{"name":"%1$s","uid":"uid-%1$s","creationTimestamp":null,
      "ownerReferences":[{"name":"owner","uid":"other"}],"annotations":{"a":"\\"\\u003c"}},
     "spec":{"containers":[{"name":"app","ports":[{"name":"p"}]}],"nodeName":"node-1"},
     "status":{"phase":"Running","hostIP":"192.0.2.1","podIP":"%2$s","podIPs":[{"ip":"%2$s"}],
      "containerStatuses":[%3$s]}}\
    """
        .formatted(name, ip, RUNNING);
  }

  static String page(String next, String... pods) {
    return """
    {"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"7"%s},"items":[%s]}\
    """
        .formatted(next.isEmpty() ? "" : ",\"continue\":\"" + next + "\"", String.join(",", pods));
  }

  static String status(String message) {
    return "{\"kind\":\"Status\",\"metadata\":{},\"message\":\"%s\"}".formatted(message);
  }

  static String response(int status, String body, String... headers) {
    StringBuilder text = new StringBuilder("HTTP/1.1 " + status + " Reason\r\n");
    for (String header : headers) {
      text.append(header).append("\r\n");
    }
    return text + "Content-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n" + body;
  }

  /** A response with an ASCII body, in chunks of this size. */
  static String chunked(String body, int size) {
    StringBuilder text = new StringBuilder("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
    for (int start = 0; start < body.length(); start += size) {
      String chunk = body.substring(start, Math.min(body.length(), start + size));
      text.append(Integer.toHexString(chunk.length())).append("\r\n").append(chunk).append("\r\n");
    }
    return text + "0\r\n\r\n";
  }

  static InputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }
}
