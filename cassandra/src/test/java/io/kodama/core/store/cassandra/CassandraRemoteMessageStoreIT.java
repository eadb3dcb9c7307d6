package io.kodama.core.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.TraceEvent;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RemoteMessageStoreContractTest;
import io.kodama.core.store.RemoteMessageStoreProvider;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
@Tag("cluster")
@Requires(Program.JAVA17)
class CassandraRemoteMessageStoreIT extends RemoteMessageStoreContractTest {

  private static RemoteMessageStoreProvider.ConnectedStore store;

  @BeforeAll
  static void connect() {
    store = TestCassandra.connect(TestCassandra.shared("contract"));
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Override
  protected RemoteMessageStore store() {
    return store;
  }

  @Test
  void shouldBeDiscoverableByServiceLoader() {
    assertThat(ServiceLoader.load(RemoteMessageStoreProvider.class))
        .singleElement()
        .isInstanceOf(CassandraService.class);
    assertThat(store.isReady()).isTrue();
  }

  /** Write conflicts must not be resolved by wall-clock time. */
  @Test
  void shouldUseWriteNumberAsWriteTimestamp() {
    RoomId room = new RoomId(7);
    store.put(12, List.of(message(room, 1)));

    try (CqlSession session = session()) {
      Row row =
          session
              .execute(
                  "SELECT writetime(message_id), writetime(user_id), writetime(client_id),"
                      + " writetime(sent_at), writetime(type), writetime(content)"
                      + " FROM contract.messages WHERE room = 7 AND part = 0 AND seq = 1")
              .one();
      assertThat(IntStream.range(0, 6).mapToObj(row::getLong)).containsOnly(12L);
    }
  }

  @Test
  void shouldReadTableCreatedWithoutDetailsColumn() {
    RoomId room = new RoomId(10);
    Message message = message(room, 1);
    try (CqlSession session = session()) {
      session.execute(
          "CREATE KEYSPACE earlier WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
      session.execute(
          new CqlTemplates("earlier").statement("create_messages").replace(" details text,", ""));
      session.execute(
          "INSERT INTO earlier.messages (room, part, seq, message_id, user_id, client_id, sent_at, type, content)"
              + " VALUES (10, 0, 1, 1001, 1, ?, ?, 'text', 'm1') USING TIMESTAMP 1",
          message.clientId(),
          message.timestamp());
    }

    try (RemoteMessageStore earlier = TestCassandra.connect(TestCassandra.shared("earlier"))) {
      assertThat(earlier.readRange(room, 1, 9)).containsExactly(message);
    }
  }

  /** The servers of a new installation start concurrently. */
  @Test
  void shouldCreateSchemaOnceWhenServersStartConcurrently() throws Exception {
    try (ExecutorService servers = Executors.newFixedThreadPool(4)) {
      List<Future<RemoteMessageStoreProvider.ConnectedStore>> all =
          IntStream.range(0, 4)
              .mapToObj(
                  _ ->
                      servers.submit(() -> TestCassandra.connect(TestCassandra.shared("together"))))
              .toList();
      RoomId room = new RoomId(8);
      for (int i = 0; i < all.size(); i++) {
        all.get(i).get().put(i + 1, List.of(message(room, i + 1)));
      }
      for (Future<RemoteMessageStoreProvider.ConnectedStore> each : all) {
        assertThat(each.get().readRange(room, 1, 9)).hasSize(4);
        each.get().close();
      }
    }
  }

  /**
   * Checks the node's query trace in a room whose messages were all edited, then deleted, and half
   * erased.
   */
  @Test
  void shouldReadOnlyOnePageAndNoTombstones() {
    RoomId room = new RoomId(9);
    List<Message> messages =
        LongStream.rangeClosed(1, 2_000).mapToObj(seq -> message(room, seq)).toList();
    store.put(1, messages);
    store.erase(2, messages.stream().map(MessagePosition::of).toList());
    store.put(
        3,
        messages.stream()
            .map(m -> m.edited("edited", List.of(), m.timestamp()).withRev(m.seq()))
            .toList());
    store.put(4, messages.stream().map(m -> m.deleted().withRev(2_000 + m.seq())).toList());
    store.erase(
        5,
        messages.stream()
            .filter(message -> message.seq() % 2 == 0)
            .map(MessagePosition::of)
            .toList());

    assertThat(trace("run", 9L, 0L, 1_001L, 1_050L))
        .contains("Read 50 live rows and 0 tombstone cells");
    assertThat(trace("at", 9L, 0L, List.of(3L, 4L, 1_999L)))
        .contains("Read 3 live rows and 0 tombstone cells");
    assertThat(trace("changes", 9L, 0L, 2_500L, 2_550L))
        .contains("Read 50 live rows and 0 tombstone cells");
    long id = ClientIdHash.of(MessageKey.of(messages.get(700)));
    assertThat(trace("find", 9L, 0L, List.of(id)))
        .contains("Read 1 live rows and 0 tombstone cells");
  }

  private static List<String> trace(String statement, Object... values) {
    try (CqlSession session = session()) {
      return session
          .execute(
              session
                  .prepare(new CqlTemplates("contract").statement(statement))
                  .bind(values)
                  .setTracing(true))
          .getExecutionInfo()
          .getQueryTrace()
          .getEvents()
          .stream()
          .map(TraceEvent::getActivity)
          .toList();
    }
  }

  static CqlSession session() {
    String node = TestCassandra.shared("contract").nodes().getFirst();
    int port = Integer.parseInt(node.substring(node.indexOf(':') + 1));
    return CqlSession.builder()
        .addContactPoint(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
        .withLocalDatacenter("datacenter1")
        .withConfigLoader(
            DriverConfigLoader.programmaticBuilder()
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(20))
                // A node writes the trace after it responds, and by default the driver waits only
                // 15 ms.
                .withInt(DefaultDriverOption.REQUEST_TRACE_ATTEMPTS, 200)
                .withDuration(DefaultDriverOption.REQUEST_TRACE_INTERVAL, Duration.ofMillis(100))
                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                .build())
        .build();
  }

  static Message message(RoomId room, long seq) {
    return new Message(
        room,
        seq,
        new MessageId(1_000 + seq),
        new UserId(1),
        UUID.randomUUID(),
        "text",
        "m" + seq,
        Instant.parse("2026-05-01T12:00:00Z"));
  }
}
