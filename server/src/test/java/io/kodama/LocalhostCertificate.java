package io.kodama;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A self-signed certificate for {@code localhost}, with the alias {@code server}.
 *
 * @param store a PKCS #12 file with the certificate and its key
 */
public record LocalhostCertificate(Path store, KeyStore keys) {

  public static final String PASSWORD = "changeit";

  /** Creates a certificate in the given file, with an EC key and a validity of 90 days. */
  public static LocalhostCertificate create(Path store)
      throws IOException, InterruptedException, GeneralSecurityException {
    return create(store, "EC", "+0d", 90);
  }

  /**
   * Creates a certificate.
   *
   * @param algorithm the key algorithm, as keytool names it
   * @param begin the start of its validity relative to now, such as {@code -10d}
   */
  public static LocalhostCertificate create(Path store, String algorithm, String begin, int days)
      throws IOException, InterruptedException, GeneralSecurityException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
    for (String use : List.of("certPbe", "keyPbe", "mac")) { // the password protects nothing here
      command.add("-J-Dkeystore.pkcs12." + use + "IterationCount=1");
    }
    command.addAll(List.of("-genkeypair", "-alias", "server", "-keyalg", algorithm));
    command.addAll(List.of("-startdate", begin, "-validity", String.valueOf(days)));
    command.addAll(List.of("-dname", "CN=test", "-ext", "san=dns:localhost"));
    command.addAll(List.of("-storetype", "PKCS12", "-keystore", store.toString()));
    command.addAll(List.of("-storepass", PASSWORD));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (keytool.waitFor() != 0) {
      throw new IOException(output);
    }
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return new LocalhostCertificate(store, keys);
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
