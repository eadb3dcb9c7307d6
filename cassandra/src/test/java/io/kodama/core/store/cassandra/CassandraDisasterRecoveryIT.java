package io.kodama.core.store.cassandra;

import static io.kodama.core.store.cassandra.CassandraRemoteMessageStoreIT.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.CassandraConfig;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RemoteMessageStoreProvider;
import io.kodama.local.CassandraNode;
import io.kodama.local.ClusterComponent;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.FileTree;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies the guarantees of ADR 11 for the loss of a data center and for a node restored from an
 * old disk.
 */
@Timeout(600)
@Tag("long")
@Requires(Program.JAVA17)
class CassandraDisasterRecoveryIT {

  private static final RoomId ROOM = new RoomId(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Message first = message(ROOM, 1);
  private final Message second = message(ROOM, 2);
  private List<CassandraNode> nodes = List.of();

  @TempDir private Path folder;

  @AfterEach
  void stop() {
    nodes.forEach(CassandraNode::kill);
  }

  private void start() {
    nodes.forEach(CassandraNode::launch);
    nodes.forEach(CassandraNode::awaitReady);
  }

  @Test
  void shouldSurviveLossOfEitherDataCenter() {
    nodes = CassandraNode.temporary(folder, 2);
    CassandraNode home = nodes.get(0);
    CassandraNode away = nodes.get(1);
    home.setDatacenter("home");
    away.setDatacenter("away");
    start();

    try (RemoteMessageStoreProvider.ConnectedStore store = TestCassandra.connect(in("home", home));
        RemoteMessageStoreProvider.ConnectedStore standby =
            TestCassandra.connect(in("away", away))) {
      store.put(1, List.of(first));
      awaitRoom(standby, first);

      away.kill();
      store.put(2, List.of(second));
      away.start();
      awaitRoom(standby, first, second);

      home.kill();
      Message third = message(ROOM, 3);
      standby.put(3, List.of(third));
      assertThat(standby.readRange(ROOM, 1, 9)).containsExactly(first, second, third);
    }
  }

  private static CassandraConfig in(String datacenter, CassandraNode node) {
    return new CassandraConfig(
        List.of("127.0.0.1:" + node.port()),
        Optional.of(datacenter),
        "kodama",
        "kodama",
        "",
        false,
        "",
        Map.of("home", 1, "away", 1),
        true,
        Duration.ofMinutes(1),
        Duration.ofSeconds(20));
  }

  private static void awaitRoom(
      RemoteMessageStoreProvider.ConnectedStore store, Message... messages) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
        .until(() -> store.readRange(ROOM, 1, 9), List.of(messages)::equals);
  }

  @Test
  void shouldNotLoseOrResurrectMessagesAfterDiskRollback(@TempDir Path old) throws IOException {
    nodes = CassandraNode.temporary(folder, 3);
    start();
    CassandraNode node = nodes.getFirst();
    Path disk = folder.resolve(node.name());
    try (RemoteMessageStoreProvider.ConnectedStore store =
        TestCassandra.connect(TestCassandra.config(nodes, "kodama", TIMEOUT))) {
      store.put(1, List.of(first));
      node.kill();
      copy(disk, old);
      // Write while the node is down, so that both other replicas have the data. It catches up on
      // restart.
      store.erase(2, List.of(MessagePosition.of(first)));
      store.put(3, List.of(second));
      node.start();
      nodes.get(1).pause();
      assertThat(store.readRange(ROOM, 1, 9)).containsExactly(second);
      nodes.get(1).resume();

      node.kill();
      FileTree.delete(disk);
      copy(old, disk);
      node.start();
      nodes.get(1).kill();

      assertThat(store.readRange(ROOM, 1, 9)).containsExactly(second);
      assertThat(store.find(List.of(MessageKey.of(second)), Map.of(ROOM, 2L)))
          .containsExactly(second);
    }
  }

  /** Follows the ADR's repair procedure for a write that only this node and one other had. */
  @Test
  void shouldRecoverLostWritesAfterRepair(@TempDir Path old) throws Exception {
    nodes = CassandraNode.temporary(folder, 3);
    nodes.forEach(each -> each.configure("hinted_handoff_enabled: false\n"));
    start();
    CassandraNode node = nodes.getFirst();
    Path disk = folder.resolve(node.name());
    try (RemoteMessageStoreProvider.ConnectedStore store =
        TestCassandra.connect(TestCassandra.config(nodes, "kodama", TIMEOUT))) {
      store.put(1, List.of(first));
      node.pause();
      copy(disk, old);
      node.resume();
      nodes.get(2).kill();
      store.put(2, List.of(second));
      node.kill();
      FileTree.delete(disk);
      copy(old, disk);
      nodes.get(2).start();

      int management = ClusterComponent.freePort();
      node.setJvmFlags("-Dcassandra.join_ring=false", "-Dcassandra.jmx.local.port=" + management);
      node.start();
      await()
          .atMost(TIMEOUT)
          .until(() -> nodetool(node, management, "repair", "--full", "kodama") == 0);
      node.stop();
      node.setJvmFlags();
      node.start();
      nodes.get(1).kill();

      assertThat(store.readRange(ROOM, 1, 9)).containsExactly(first, second);
    }
  }

  /** Runs nodetool and returns its exit status. */
  private static int nodetool(CassandraNode node, int port, String... arguments)
      throws IOException, InterruptedException {
    ProcessHandle process = ProcessHandle.of(node.pid().orElseThrow()).orElseThrow();
    List<String> command =
        new ArrayList<>(
            List.of(
                process.info().command().orElseThrow(),
                "@" + node.folder().resolve("java.options"),
                "-Duser.home=" + node.folder(), // nodetool writes its command history here
                "-cp",
                System.getProperty(CassandraNode.LIBRARIES_PROPERTY) + "/*",
                "org.apache.cassandra.tools.NodeTool",
                "--port",
                String.valueOf(port)));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(Redirect.appendTo(node.log().toFile()))
        .start()
        .waitFor();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Path there = to.resolve(from.relativize(each));
        if (Files.isDirectory(each)) {
          Files.createDirectories(there);
        } else {
          Files.copy(each, there);
        }
      }
    }
  }
}
