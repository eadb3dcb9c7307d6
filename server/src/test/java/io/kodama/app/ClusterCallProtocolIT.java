package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.client.http.ProblemException;
import io.kodama.core.ingest.rabbit.TestBroker;
import io.kodama.platform.runtime.StartupException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Path;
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

/** Runs the contract with the participants on two gateways. */
@Tag("system")
@Requires({Program.RABBITMQ, Program.REDIS})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(TestBroker.ORDER)
class ClusterCallProtocolIT extends CallProtocolContractTest {

  @TempDir private static Path folder;
  private TestBackingServices services;

  @BeforeAll
  void start() throws Exception {
    services = TestBackingServices.start(folder);
    first = server("first", "api,worker,gateway");
    second = server("second", "gateway");
  }

  @AfterAll
  void stop() {
    Stream.of(second, first).filter(Objects::nonNull).forEach(Server::close);
    services.close();
  }

  private Server server(String name, String roles) throws StartupException {
    return Server.start(
        TestServers.config(folder.resolve("shared"), services.settings(name, roles)));
  }

  @Override
  protected void restartSecond() throws StartupException {
    second.close();
    second = server("second", "gateway");
  }

  /** Runs last, because it does not wait for every user of Redis to reconnect. */
  @Test
  @Order(Integer.MAX_VALUE)
  void shouldKeepACallWhileRedisIsDown() throws IOException {
    long call = startAndAnswer();

    services.redis().kill();
    aiko.socket().signal(call, ben.socket(), "1");
    assertThat(aiko.socket().nextError()).isEqualTo("busy");
    leave(ben);
    assertThat(nextCalls(aiko, ben)).containsOnly("active 1");
    assertThatThrownBy(() -> joinOnce(ben))
        .isInstanceOfSatisfying(ProblemException.class, e -> assertThat(e.status()).isEqualTo(503));

    services.redis().start();
    await().ignoreException(ProblemException.class).until(() -> joinOnce(ben) == call);
    assertThat(nextCalls(aiko, ben)).containsOnly("active 2");
    aiko.socket().signal(call, ben.socket(), "2");
    assertThat(ben.socket().next("signal").get("data").asInt()).isEqualTo(2);
  }
}
