package io.kodama.feature.ldap;

import io.kodama.LocalhostCertificate;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A private certificate authority. */
final class TestAuthority {
  private static final X500Name NAME = new X500Name("CN=Test CA");

  /** Generated once, because it takes seconds. GnuTLS cannot read the JDK's EC private keys. */
  private static final KeyPair SERVER = generate("RSA", 2048);

  private TestAuthority() {}

  private static KeyPair generate(String algorithm, int bits) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      generator.initialize(bits);
      return generator.generateKeyPair();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Writes a new {@code ca.pem}, and {@code cert.pem} and {@code key.pem} for a host name. */
  static void issue(Path folder, String host) throws Exception {
    KeyPair authority = generate("EC", 256);
    Files.writeString(
        folder.resolve("ca.pem"),
        sign(
            authority,
            NAME,
            authority,
            Extension.create(Extension.basicConstraints, true, new BasicConstraints(true))));
    Files.writeString(
        folder.resolve("cert.pem"),
        sign(
            authority,
            new X500Name("CN=" + host),
            SERVER,
            Extension.create(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.dNSName, host)))));
    Path key =
        Files.writeString(
            folder.resolve("key.pem"),
            LocalhostCertificate.toPem("PRIVATE KEY", SERVER.getPrivate().getEncoded()));
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
  }

  private static String sign(KeyPair issuer, X500Name subject, KeyPair keys, Extension extension)
      throws Exception {
    Instant now = Instant.now();
    return LocalhostCertificate.toPem(
        "CERTIFICATE",
        new JcaX509v3CertificateBuilder(
                NAME,
                BigInteger.valueOf(subject.equals(NAME) ? 1 : 2),
                Date.from(now.minus(Duration.ofDays(1))),
                Date.from(now.plus(Duration.ofDays(1))),
                subject,
                keys.getPublic())
            .addExtension(extension)
            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.getPrivate()))
            .getEncoded());
  }
}
