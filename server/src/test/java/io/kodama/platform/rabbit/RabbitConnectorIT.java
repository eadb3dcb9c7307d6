package io.kodama.platform.rabbit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.PrivateCertificate;
import io.kodama.app.SettingsCatalog;
import io.kodama.core.ingest.rabbit.TestBroker;
import io.kodama.local.ClusterComponent;
import io.kodama.local.RabbitNode;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.RABBITMQ)
@Order(TestBroker.ORDER)
class RabbitConnectorIT {

  private final RabbitNode broker = TestBroker.shared().node();

  @TempDir private Path folder;

  @Test
  void shouldReadTheCredentialsForEachConnection() throws IOException {
    Path user = Files.writeString(folder.resolve("user"), "expired");
    Path password = Files.writeString(folder.resolve("password"), "planted");
    Map<String, String> environment =
        Map.of(
            "KODAMA_COMPOSITION",
            "cluster",
            "KODAMA_DB_URL",
            "postgresql://db/kodama",
            "KODAMA_REDIS_URL",
            "redis://cache",
            "KODAMA_RABBIT_URLS",
            "amqp://127.0.0.1:" + broker.port() + "/",
            "KODAMA_RABBIT_USER_FILE",
            user.toString(),
            "KODAMA_RABBIT_PASSWORD_FILE",
            password.toString());
    var connector =
        new RabbitConnector(
            SettingsCatalog.sources().environment(environment).load().rabbitUrls(), "test");
    assertThatThrownBy(() -> connector.connect("test"))
        .hasMessageContaining("ACCESS_REFUSED")
        .hasMessageNotContaining("planted");

    Files.writeString(user, "kodama");
    Files.writeString(password, "kodama");

    connector.connect("test").close();
  }

  @Test
  void shouldVerifyTheBrokerWithThePrivateCa() throws Exception {
    int port = ClusterComponent.freePort();
    try (PrivateCertificate tls = PrivateCertificate.create(folder)) {
      // The listener ends when the broker restarts.
      broker.rabbitmqctl(
          "eval",
          """
          application:ensure_all_started(ssl),
          rabbit_networking:start_ssl_listener({"127.0.0.1", %d}, [{certfile, "%s"}, {keyfile, "%s"}], 1).
          """
              .formatted(port, tls.certificate(), tls.key()));
      assertUntrusted("localhost:" + port);

      tls.trust();

      connect("localhost:" + port);
      assertUntrusted("127.0.0.1:" + port);

      // Java's own trust store, without outbound.ca-file.
      SSLContext.setDefault(tls.keys().clientContext());
      connect("localhost:" + port + "?verify=verify_peer");
      assertUntrusted("127.0.0.1:" + port);
    }
  }

  private static void assertUntrusted(String address) {
    assertThatThrownBy(() -> connect(address))
        .hasMessageContainingAll("Correct the certificate", "outbound.ca-file");
  }

  private static void connect(String address) throws IOException {
    new RabbitConnector(List.of("amqps://kodama:kodama@" + address), "test")
        .connect("test")
        .close();
  }
}
