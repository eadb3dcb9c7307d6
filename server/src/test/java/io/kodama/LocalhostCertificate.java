package io.kodama;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A self-signed certificate for {@code localhost}, with the alias {@code server}.
 *
 * @param store a PKCS #12 file with the certificate and its key
 */
public record LocalhostCertificate(Path store, KeyStore keys) {

  public static final String PASSWORD = "changeit";

  private static KeyPair rsaKey;

  static {
    for (String use :
        new String[] {"certPbe", "keyPbe", "mac"}) { // the password protects nothing here
      System.setProperty("keystore.pkcs12." + use + "IterationCount", "1");
    }
  }

  /** Creates a certificate in the given file, with an EC key and a validity of 90 days. */
  public static LocalhostCertificate create(Path store)
      throws IOException, GeneralSecurityException {
    return create(store, "EC", 90);
  }

  /**
   * Creates a certificate that is valid from now.
   *
   * @param algorithm {@code EC} or {@code RSA}
   */
  public static LocalhostCertificate create(Path store, String algorithm, int days)
      throws IOException, GeneralSecurityException {
    boolean isRsa = algorithm.equals("RSA");
    KeyPair pair = isRsa ? rsaKey() : generate("EC", 256);
    Certificate[] chain = {selfSign(pair, isRsa ? "SHA256withRSA" : "SHA256withECDSA", days)};
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    keys.setKeyEntry("server", pair.getPrivate(), PASSWORD.toCharArray(), chain);
    try (OutputStream out = Files.newOutputStream(store)) {
      keys.store(out, PASSWORD.toCharArray());
    }
    return new LocalhostCertificate(store, keys);
  }

  /** All RSA certificates share one key, because generating it takes seconds. */
  private static synchronized KeyPair rsaKey() throws GeneralSecurityException {
    if (rsaKey == null) {
      rsaKey = generate("RSA", 2048);
    }
    return rsaKey;
  }

  private static KeyPair generate(String algorithm, int bits) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  private static Certificate selfSign(KeyPair pair, String signature, int days)
      throws IOException, GeneralSecurityException {
    X500Name name = new X500Name("CN=test");
    Instant now = Instant.now();
    var builder =
        new JcaX509v3CertificateBuilder(
                name,
                new BigInteger(63, new SecureRandom()),
                Date.from(now),
                Date.from(now.plus(Duration.ofDays(days))),
                name,
                pair.getPublic())
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.dNSName, "localhost")));
    try {
      return new JcaX509CertificateConverter()
          .getCertificate(
              builder.build(new JcaContentSignerBuilder(signature).build(pair.getPrivate())));
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
  }

  /** Returns a client context that trusts only this certificate. */
  public SSLContext clientContext() throws GeneralSecurityException {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(keys);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  /** Returns a server context that presents this certificate. */
  public SSLContext serverContext() throws GeneralSecurityException {
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(keys, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), null, null);
    return context;
  }

  /** Writes the certificate and the key as PEM files. */
  public void write(Path certificate, Path key) throws IOException, GeneralSecurityException {
    Files.writeString(certificate, certificatePem());
    Files.writeString(key, keyPem());
  }

  /** Returns the certificate as PEM. */
  public String certificatePem() throws GeneralSecurityException {
    return toPem("CERTIFICATE", keys.getCertificate("server").getEncoded());
  }

  /** Returns the key as PKCS #8 in PEM. */
  public String keyPem() throws GeneralSecurityException {
    return toPem("PRIVATE KEY", keys.getKey("server", PASSWORD.toCharArray()).getEncoded());
  }

  /** Encodes content as PEM (RFC 7468). */
  public static String toPem(String label, byte[] content) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, lines, label);
  }
}
