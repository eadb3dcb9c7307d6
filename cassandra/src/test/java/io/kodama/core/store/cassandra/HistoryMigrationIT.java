package io.kodama.core.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import io.kodama.app.DatabaseStartup;
import io.kodama.app.cli.Main;
import io.kodama.core.api.CoreStores;
import io.kodama.core.store.CassandraConfig;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tests {@code kodama history}: migration during concurrent writes, and the check after data loss.
 */
@Timeout(300)
@Tag("system")
@Tag("cluster")
@Requires(Program.JAVA17)
class HistoryMigrationIT {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
  private static final UserId ANN = new UserId(1);
  private static final AtomicLong ROOMS = new AtomicLong(2);

  private final CassandraConfig cassandra = TestCassandra.shared("moves");
  private final RoomId room = new RoomId(ROOMS.getAndIncrement());
  private final DbConfig database = TestPostgres.databaseWithSchema();
  private final AtomicLong ids = new AtomicLong(1_000);

  @TempDir private Path folder;

  @Test
  void shouldMigrateBothWaysDuringConcurrentWrites() throws Exception {
    try (CoreStores stores = DatabaseStartup.open(database, Duration.ZERO, ids::incrementAndGet)) {
      createRoom(stores);
      write(stores, 2_500);
      List<Message> old = history(stores);
      RemoteMessageStore remote = TestCassandra.connect(cassandra);

      stores.database().useRemoteStore(remote, true, Duration.ofMinutes(1));
      assertThat(migrateWhileWriting(stores, "cassandra"))
          .contains("messages moved, 0 missing from both stores");
      assertThat(remote.readRange(room, 1, 2_500)).isEqualTo(old);
      assertThat(history(stores)).startsWith(old.toArray(Message[]::new));

      stores.database().useRemoteStore(remote, false, Duration.ofMinutes(1));
      assertThat(migrateWhileWriting(stores, "postgres"))
          .contains("0 missing from both stores", "You can now remove cassandra.nodes");
      assertThat(migrate("postgres")).contains("0 messages moved, 0 missing from both stores");
      assertThat(history(stores)).startsWith(old.toArray(Message[]::new));
    }
    try (CoreStores alone = DatabaseStartup.open(database, Duration.ZERO, ids::incrementAndGet)) {
      assertThat(history(alone)).hasSizeGreaterThan(2_500).noneMatch(Message::isDeleted);
    }
  }

  @Test
  void shouldReportLostMessagesAndRequireExactCountToGiveUp() throws Exception {
    try (CoreStores stores = DatabaseStartup.open(database, Duration.ZERO, ids::incrementAndGet);
        CqlSession session = CassandraRemoteMessageStoreIT.session()) {
      createRoom(stores);
      stores
          .database()
          .useRemoteStore(TestCassandra.connect(cassandra), true, Duration.ofMinutes(1));
      write(stores, 10);
      assertThat(runCommand(0, true, "check")).contains("No messages are missing");

      // Simulates a single node that was restored from an old disk.
      session.execute(
          "DELETE FROM moves.messages WHERE room = ? AND part = 0 AND seq IN (2, 8, 9, 10)",
          room.value());

      assertThat(runCommand(1, true, "check"))
          .contains("Message 2 of room " + room, "Messages 8 to 10 of room", "--give-up 4.");
      assertThat(runCommand(1, true, "check", "--give-up=3")).contains("Nothing was changed");
      assertThatThrownBy(() -> history(stores)).isInstanceOf(StoreUnavailableException.class);
      assertThat(runCommand(0, true, "check", "--give-up=4")).contains("marked as deleted: 4.");
      write(stores, 1);
      assertThat(history(stores))
          .hasSize(11)
          .filteredOn(Message::isDeleted)
          .extracting(Message::seq)
          .containsExactly(2L, 8L, 9L, 10L);
    }
  }

  @Test
  void shouldReportRoomWithMissingChanges() throws Exception {
    try (CoreStores stores = DatabaseStartup.open(database, Duration.ZERO, ids::incrementAndGet);
        CqlSession session = CassandraRemoteMessageStoreIT.session()) {
      createRoom(stores);
      write(stores, 3);
      Change edit = new Change.Edit("better", null);
      stores
          .changes()
          .apply(List.of(new ChangeRequest(room, 2, ANN, edit, false, Instant.EPOCH, NOW)));
      migrate("cassandra");
      assertThat(runCommand(0, true, "check")).doesNotContain("lost edits", "missing from");

      // A backup taken before the edit would lack this row.
      session.execute("DELETE FROM moves.changes WHERE room = ? AND part = 0", room.value());

      assertThat(runCommand(0, true, "check"))
          .contains(
              "Changes of room " + room + " are missing", "lost edits, deletions or reactions: 1.");
    }
  }

  private void createRoom(CoreStores stores) {
    stores.users().createAll(List.of(new NewUser(ANN, "ann", "Ann", null, NOW)));
    stores.rooms().create(new NewRoom(room, RoomType.GROUP, "Notes", ANN, List.of(ANN), NOW));
  }

  private void write(CoreStores stores, int count) {
    stores
        .messages()
        .append(
            IntStream.range(0, count)
                .mapToObj(i -> new DraftBuilder(room, ANN, "m" + i, NOW).build())
                .toList());
  }

  private List<Message> history(CoreStores stores) {
    return stores
        .messages()
        .readPage(room, new PageRange.After(0), 100_000, RoomHead.START)
        .messages();
  }

  private String migrateWhileWriting(CoreStores stores, String to) throws Exception {
    AtomicBoolean isMoving = new AtomicBoolean(true);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> writer =
          threads.submit(
              () -> {
                while (isMoving.get()) {
                  write(stores, 3);
                }
              });
      try {
        return migrate(to);
      } finally {
        isMoving.set(false);
        writer.get();
      }
    }
  }

  private String migrate(String to) throws Exception {
    return runCommand(0, to.equals("cassandra"), "move", "--to=" + to);
  }

  /** Runs the command, asserts its exit status and returns its output. */
  private String runCommand(int status, boolean takesNew, String... arguments) throws Exception {
    Path config =
        Files.writeString(
            folder.resolve("kodama.yaml"),
            """
            composition: cluster
            db: {url: "%s", user: %s, password: %s}
            redis: {url: "redis://127.0.0.1:1"}
            rabbit: {urls: "amqp://127.0.0.1:1"}
            auth: {key-file: %s}
            cassandra: {nodes: "%s", keyspace: %s, takes-new: %s}
            """
                .formatted(
                    database.url(),
                    database.user(),
                    database.password(),
                    folder.resolve("keys.json"),
                    cassandra.nodes().getFirst(),
                    cassandra.keyspace(),
                    takesNew));
    StringWriter output = new StringWriter();
    CommandLine line = Main.commandLine();
    line.setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
    List<String> all = new ArrayList<>(List.of("history"));
    all.addAll(List.of(arguments));
    all.add("--config=" + config);
    assertThat(line.execute(all.toArray(String[]::new))).as(output.toString()).isEqualTo(status);
    return output.toString();
  }
}
