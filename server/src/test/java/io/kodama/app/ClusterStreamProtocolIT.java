package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.ingest.rabbit.TestBroker;
import io.kodama.feature.streams.TestStream;
import io.kodama.platform.runtime.StartupException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract with two API processes. */
@Tag("system")
@Requires({Program.RABBITMQ, Program.REDIS})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(TestBroker.ORDER)
class ClusterStreamProtocolIT extends StreamProtocolContractTest {

  @TempDir private static Path folder;
  private TestBackingServices services;

  @BeforeAll
  void start() throws Exception {
    services = TestBackingServices.start(folder);
    first = server("first", "api,worker", "15m");
    second = server("second", "api,gateway", "15m");
  }

  @AfterAll
  void stop() {
    Stream.of(second, first).filter(Objects::nonNull).forEach(Server::close);
    services.close();
  }

  private Server server(String name, String roles, String idleTimeout) throws StartupException {
    Map<String, String> settings = services.settings(name, roles);
    settings.put("streams.idle-timeout", idleTimeout);
    return Server.start(TestServers.config(folder.resolve("shared"), settings));
  }

  /** Runs last, because it does not wait for every user of Redis to reconnect. */
  @Test
  @Order(Integer.MAX_VALUE)
  void shouldResumeAfterRedisLostTheTextAndExpireOnAnyServer() throws StartupException {
    TestStream other = TestStream.start(stream.bot(), stream.room());
    stream.append(0, "one");
    services.redis().kill();
    assertThat(stream.append(3, " two")).isEqualTo("busy");
    assertThat(other.finish("whole").text("content")).isEqualTo("whole");

    services.redis().start();
    await().until(() -> stream.append(3, " two").equals("offset_mismatch"));
    assertThat(stream.append(0, "one two")).isEqualTo("7");

    try (Server _ = server("third", "api", "1s")) {
      await().until(() -> stream.message().has("interrupted"));
    }
    assertThat(stream.text()).isEqualTo("one two");
  }
}
