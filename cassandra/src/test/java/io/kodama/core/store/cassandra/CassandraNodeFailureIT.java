package io.kodama.core.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.app.cli.Main;
import io.kodama.core.store.CassandraConfig;
import io.kodama.core.store.RemoteMessageStoreProvider;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.local.CassandraNode;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the store while nodes are killed, paused and restarted. The order saves restarts of the
 * shared node.
 */
@Order(Integer.MAX_VALUE)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
@Tag("system")
@Tag("cluster")
@Requires(Program.JAVA17)
class CassandraNodeFailureIT {

  private static final RoomId ROOM = new RoomId(1);

  /** The nodes to kill after the test. */
  private List<CassandraNode> nodes = List.of();

  @AfterEach
  void stop() {
    nodes.forEach(CassandraNode::kill);
  }

  private RemoteMessageStoreProvider.ConnectedStore startAndConnect(int count, Duration timeout) {
    nodes = TestCassandra.start(count);
    return TestCassandra.connect(TestCassandra.config(nodes, "kodama", timeout));
  }

  @Test
  @Order(1)
  void shouldReportOutageAndRecoverWithoutLoss() {
    CassandraNode node = TestCassandra.sharedNode();
    try (RemoteMessageStoreProvider.ConnectedStore store =
        TestCassandra.connect(
            TestCassandra.config(List.of(node), "outage", Duration.ofSeconds(4)))) {
      Message first = CassandraRemoteMessageStoreIT.message(ROOM, 1);
      Message second = CassandraRemoteMessageStoreIT.message(ROOM, 2);
      put(store, 1, first);

      node.kill();
      assertUnavailable(store);
      await().until(() -> !store.isReady());

      node.start();
      await().until(store::isReady);
      assertThat(read(store)).containsExactly(first);

      node.pause();
      assertUnavailable(store);
      node.resume();
      await().until(store::isReady);
      put(store, 2, second);
      assertThat(read(store)).containsExactly(first, second);
    } finally {
      node.resume();
    }
  }

  @Test
  @Order(2)
  void shouldReconnectToNodeAtNewAddressAndCheckItsSettings(@TempDir Path folder)
      throws IOException {
    nodes = List.of(TestCassandra.sharedNode());
    CassandraNode node = nodes.getFirst();
    AtomicReference<String> address = new AtomicReference<>("127.0.0.1");
    CassandraService service = new CassandraService(_ -> InetAddress.getAllByName(address.get()));
    CassandraConfig config = TestCassandra.config(nodes, "address", Duration.ofSeconds(60));
    try (RemoteMessageStoreProvider.ConnectedStore store = TestCassandra.connect(service, config)) {
      Message first = CassandraRemoteMessageStoreIT.message(ROOM, 1);
      Message second = CassandraRemoteMessageStoreIT.message(ROOM, 2);
      store.put(1, List.of(first));
      assertThat(store.checkRequirements()).isEmpty();

      node.kill();
      await().until(() -> !store.isReady());
      assertThat(store.checkRequirements()).isEmpty();
      node.setAddress("127.0.0.2");
      node.configure("commitlog_sync: periodic\ncommitlog_sync_period: 10s\n");
      node.start();
      address.set("127.0.0.2");

      await().until(store::isReady);
      store.put(2, List.of(second));
      assertThat(store.readRange(ROOM, 1, 9)).containsExactly(first, second);
      assertThat(store.checkRequirements())
          .singleElement()
          .satisfies(unmet -> assertThat(unmet.describe()).contains("periodic", "127.0.0.2"));
    }
    assertRefusesPeriodicSync(folder, "127.0.0.2:" + node.port(), config.keyspace());
  }

  /** Servers and commands open the store in the same way. */
  private static void assertRefusesPeriodicSync(Path folder, String node, String keyspace)
      throws IOException {
    DbConfig database = TestPostgres.databaseWithSchema();
    Path file =
        Files.writeString(
            folder.resolve("kodama.yaml"),
            """
            composition: cluster
            db: {url: "%s", user: %s, password: %s}
            redis.url: redis://127.0.0.1:1
            rabbit.urls: amqp://127.0.0.1:1
            auth.key-file: %s
            cassandra: {nodes: "%s", keyspace: %s}
            """
                .formatted(
                    database.url(),
                    database.user(),
                    database.password(),
                    folder.resolve("keys.json"),
                    node,
                    keyspace));
    StringWriter errors = new StringWriter();

    int status =
        Main.commandLine()
            .setErr(new PrintWriter(errors))
            .execute("user", "list", "--config=" + file);

    assertThat(errors.toString())
        .contains("Cassandra does not meet a requirement", "commitlog_sync: periodic");
    assertThat(status).isOne();
  }

  private static void assertUnavailable(RemoteMessageStoreProvider.ConnectedStore store) {
    assertThatThrownBy(() -> store.readRange(ROOM, 1, 9))
        .isInstanceOf(StoreUnavailableException.class);
  }

  /** Retries the write, which is idempotent, if a busy machine trips the short timeout. */
  private static void put(
      RemoteMessageStoreProvider.ConnectedStore store, long number, Message message) {
    await()
        .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
        .untilAsserted(() -> store.put(number, List.of(message)));
  }

  private static List<Message> read(RemoteMessageStoreProvider.ConnectedStore store) {
    return await()
        .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
        .until(() -> store.readRange(ROOM, 1, 9), _ -> true);
  }

  @Test
  @Tag("long")
  void shouldFailWithinNineSecondsWhileTheNodeIsDownOrPaused() {
    try (RemoteMessageStoreProvider.ConnectedStore store =
        startAndConnect(1, Duration.ofSeconds(4))) {
      CassandraNode node = nodes.getFirst();

      node.kill();
      assertUnavailableWithinNineSeconds(store);

      await().until(() -> !store.isReady());
      node.start();
      await().until(store::isReady);
      node.pause();
      assertUnavailableWithinNineSeconds(store);
    }
  }

  private static void assertUnavailableWithinNineSeconds(
      RemoteMessageStoreProvider.ConnectedStore store) {
    long before = System.nanoTime();
    assertUnavailable(store);
    assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(9));
  }

  @Test
  void shouldTolerateLossOfOneOfThreeNodes() {
    try (RemoteMessageStoreProvider.ConnectedStore store =
        startAndConnect(3, Duration.ofSeconds(20))) {
      Message first = CassandraRemoteMessageStoreIT.message(ROOM, 1);
      store.put(1, List.of(first));

      nodes.get(0).kill();
      Message second = CassandraRemoteMessageStoreIT.message(ROOM, 2);
      store.put(2, List.of(second));
      assertThat(store.readRange(ROOM, 1, 9)).containsExactly(first, second);

      // The restarted node missed the second message and must now form a quorum with one other
      // node.
      nodes.get(0).start();
      nodes.get(1).pause();
      assertThat(store.find(List.of(MessageKey.of(second)), Map.of(ROOM, 2L)))
          .containsExactly(second);
      Message third = CassandraRemoteMessageStoreIT.message(ROOM, 3);
      store.put(3, List.of(third));

      nodes.get(1).resume();
      assertThat(store.readRange(ROOM, 1, 9)).containsExactly(first, second, third);
    }
  }
}
