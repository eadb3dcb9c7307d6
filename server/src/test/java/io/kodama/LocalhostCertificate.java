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
 * A certificate for {@code localhost} that nobody else knows, under the name {@code server}.
 *
 * @param store a PKCS #12 file with the certificate and its key
 */
public record LocalhostCertificate(Path store, KeyStore keys) {

  public static final String PASSWORD = "changeit";

  /** Makes one, in a file of that name, with an elliptic key and for 90 days. */
  public static LocalhostCertificate make(Path store)
      throws IOException, InterruptedException, GeneralSecurityException {
    return make(store, "EC", "+0d", 90);
  }

  /**
   * @param algorithm of the key, as keytool calls it
   * @param begin of its time, from now, such as {@code -10d}
   */
  public static LocalhostCertificate make(Path store, String algorithm, String begin, int days)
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

  /** For a client that trusts it and nothing else. */
  public SSLContext trusting() throws GeneralSecurityException {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(keys);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  /** For a server that has it. */
  public SSLContext serving() throws GeneralSecurityException {
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(keys, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), null, null);
    return context;
  }

  /** Writes both as PEM files. */
  public void write(Path certificate, Path key) throws IOException, GeneralSecurityException {
    Files.writeString(certificate, certificate());
    Files.writeString(key, key());
  }

  /** The certificate as text. */
  public String certificate() throws GeneralSecurityException {
    return pem("CERTIFICATE", keys.getCertificate("server").getEncoded());
  }

  /** The key as text, in PKCS #8. */
  public String key() throws GeneralSecurityException {
    return pem("PRIVATE KEY", keys.getKey("server", PASSWORD.toCharArray()).getEncoded());
  }

  /** Any content as PEM has it (RFC 7468). */
  public static String pem(String label, byte[] content) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, lines, label);
  }
}
