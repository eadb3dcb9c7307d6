package io.kodama.app.doctor;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.tls.ServerCertificate;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Checks that the server on this machine responds, and collects its metrics. */
record LocalServerDiagnosis(HttpConfig http, Diagnosis diagnosis) {

  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int MAX_BYTES = 8 << 20;

  void run() {
    try {
      HttpURLConnection connection = open();
      try {
        if (connection.getResponseCode() == HttpURLConnection.HTTP_OK) {
          String metrics =
              new String(connection.getInputStream().readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
          diagnosis.attach(
              "metrics.txt",
              metrics
                  .lines()
                  .filter(line -> line.matches("(kodama|jvm|process|system)_.*"))
                  .toList());
        }
      } finally {
        connection.disconnect();
      }
      diagnosis.ok("server", "Responds on port " + http.port() + ".");
    } catch (SocketTimeoutException e) {
      diagnosis.problem(
          "server",
          "The server does not respond on port " + http.port() + ".",
          "",
          "Check its log and the machine's load, and restart it.");
    } catch (IOException | GeneralSecurityException | URISyntaxException | ConfigException e) {
      diagnosis.note(
          "server",
          "Running, but not reachable on port "
              + http.port()
              + " of this machine. If it uses another one, pass --http.port.");
    }
  }

  private HttpURLConnection open()
      throws IOException, GeneralSecurityException, URISyntaxException {
    String host = List.of("0.0.0.0", "::").contains(http.host()) ? "localhost" : http.host();
    URI uri =
        new URI(
            http.tls().isPresent() ? "https" : "http",
            null,
            host,
            http.port(),
            "/metrics",
            null,
            null);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setInstanceFollowRedirects(false);
    if (connection instanceof HttpsURLConnection secure) {
      // The certificate does not name localhost, so it is pinned instead.
      secure.setSSLSocketFactory(trustingOnlyOwnCertificate().getSocketFactory());
      secure.setHostnameVerifier((name, _) -> name.equals(host));
    }
    return connection;
  }

  private SSLContext trustingOnlyOwnCertificate() throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    trusted.setCertificateEntry(
        "server", ServerCertificate.read(http.tls().orElseThrow()).chain().getFirst());
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
