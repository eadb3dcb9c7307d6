package io.kodama.client.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.client.raw.FrameStream;
import io.kodama.client.raw.RawFrame;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Duration;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies certificate trust and hostname verification. */
class WebSocketTlsIT {

  private static final char[] PASSWORD = "changeit".toCharArray();

  @TempDir static Path folder;

  private static SSLContext tls;

  /** Creates a certificate for {@code localhost} only. */
  @BeforeAll
  static void createCertificate()
      throws IOException, InterruptedException, GeneralSecurityException {
    Path store = folder.resolve("store.p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                "server",
                "-keyalg",
                "EC",
                "-dname",
                "CN=test",
                "-ext",
                "san=dns:localhost",
                "-keystore",
                store.toString(),
                "-storepass",
                new String(PASSWORD))
            .redirectErrorStream(true)
            .start();
    String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(keytool.waitFor()).as(output).isZero();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD);
    }
    KeyManagerFactory key = KeyManagerFactory.getInstance("PKIX");
    key.init(keys, PASSWORD);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(keys);
    tls = SSLContext.getInstance("TLS");
    tls.init(key.getKeyManagers(), trust.getTrustManagers(), null);
  }

  @Test
  void shouldConnectToTrustedServer() throws IOException {
    try (ScriptedServer server = server();
        WebSocket socket = socket(server.uri("https"), tls)) {
      socket.open();

      assertThat(socket.receive(new WebSocket.Watcher() {})).containsExactly('h', 'i');
    }
  }

  @Test
  void shouldRejectUntrustedCertificate() {
    try (ScriptedServer server = server();
        WebSocket socket = socket(server.uri("wss"), null)) {
      assertThatThrownBy(socket::open).isInstanceOf(SSLException.class);
    }
  }

  @Test
  void shouldRejectHostnameMismatch() {
    try (ScriptedServer server = server();
        WebSocket socket =
            socket(
                URI.create(server.uri("https").toString().replace("localhost", "127.0.0.1")),
                tls)) {
      assertThatThrownBy(socket::open)
          .isInstanceOf(SSLException.class)
          .hasMessageContaining("127.0.0.1");
    }
  }

  private static ScriptedServer server() {
    return new ScriptedServer(
        tls.getServerSocketFactory(),
        (request, in, out) -> {
          ScriptedServer.acceptUpgrade(request, out);
          FrameStream.write(out, RawFrame.text("hi"));
          in.read();
        });
  }

  private static WebSocket socket(URI server, @Nullable SSLContext context) {
    return new WebSocket(
        new Target(server, null, context, Duration.ofSeconds(60), 1000), new SecureRandom());
  }
}
