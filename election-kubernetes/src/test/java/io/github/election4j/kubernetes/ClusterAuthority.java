/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.github.election4j.testkit.TestAuthority.Issued;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;

/** Issues certificates for IP addresses, which the test kit's authority does not. */
final class ClusterAuthority {

  private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
  private static final byte[] VERSION_AND_SERIAL = hex("a003020102020101");
  private static final byte[] IS_AUTHORITY = hex("300f0603551d130101ff040530030101ff");
  private static final byte[] COMMON_NAME = hex("0603550403");
  private static final byte[] ALTERNATIVE_NAMES = hex("0603551d11");

  private final String name;
  private final KeyPair keys = newKeys();

  ClusterAuthority(String name) throws GeneralSecurityException {
    this.name = name;
  }

  String pem() throws GeneralSecurityException {
    return sign(name, keys, IS_AUTHORITY).certificatePem();
  }

  Issued issue(String ip) throws GeneralSecurityException, IOException {
    byte[] names = der(0x30, der(0x87, InetAddress.getByName(ip).getAddress()));
    return sign("kube-apiserver", newKeys(), der(0x30, ALTERNATIVE_NAMES, der(4, names)));
  }

  private Issued sign(String subject, KeyPair subjectKeys, byte[] extension)
      throws GeneralSecurityException {
    byte[] signed =
        der(
            0x30,
            VERSION_AND_SERIAL,
            ECDSA_WITH_SHA256,
            commonName(name),
            der(0x30, text(0x17, "200101000000Z"), text(0x18, "99991231235959Z")),
            commonName(subject),
            subjectKeys.getPublic().getEncoded(),
            der(0xa3, der(0x30, extension)));
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(signed);
    byte[] all = der(0x30, signed, ECDSA_WITH_SHA256, der(3, new byte[1], signature.sign()));
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    return new Issued(
        (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(all)),
        subjectKeys.getPrivate());
  }

  private static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return generator.generateKeyPair();
  }

  private static byte[] commonName(String name) {
    return der(0x30, der(0x31, der(0x30, COMMON_NAME, text(0x0c, name))));
  }

  private static byte[] text(int tag, String text) {
    return der(tag, text.getBytes(US_ASCII));
  }

  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    int size = content.size();
    String length = size < 128 ? "%02x" : size < 256 ? "81%02x" : "82%04x";
    return hex(
        ("%02x" + length).formatted(tag, size) + HexFormat.of().formatHex(content.toByteArray()));
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }
}
