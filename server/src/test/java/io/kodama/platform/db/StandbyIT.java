package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kodama.CurrentCluster;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.local.ClusterComponent;
import io.kodama.local.PostgresServer;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Checks that reads are unaffected when a standby lags, fails or returns. */
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.STANDBYS)
@Requires(Program.POSTGRESQL)
class StandbyIT {

  private static final List<PostgresServer> STANDBYS =
      TestStandbys.servers().members().subList(1, 3);

  private Metrics metrics = new Metrics();
  private StoreFixture store;
  private UserId ann;
  private RoomId room;
  private List<Message> sent;

  @BeforeEach
  void open() {
    sendMessages(TestStandbys.database(metrics));
  }

  private void sendMessages(ChatDatabase database) {
    store = new StoreFixture(database);
    ann = store.user();
    room = store.group(List.of(ann));
    sent = IntStream.range(0, 10).mapToObj(i -> store.send(room, ann, "m" + i)).toList();
    TestStandbys.awaitReplay();
    awaitStandbyReads();
  }

  @AfterEach
  void close() {
    STANDBYS.forEach(ClusterComponent::start);
    TestStandbys.replay("resume");
    store.close();
  }

  private MessagePage page(long after, int limit) {
    return store.messages.readPage(
        room, new PageRange.After(after), limit, new RoomHead(sent.size(), 0));
  }

  private void awaitStandbyReads() {
    await()
        .until(
            () -> {
              double before = count("answered");
              page(0, 1);
              return count("answered") > before;
            });
  }

  private double count(String outcome) {
    String name = "kodama_standby_reads_total{outcome=\"" + outcome + "\"} ";
    return number(name);
  }

  private double number(String name) {
    return metrics
        .scrape()
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void shouldReadOldMessagesFromLaggingStandbyAndNewFromPrimary() {
    TestStandbys.replay("pause");
    Message newest = store.send(room, ann, "newest");
    double answered = count("answered");
    double behind = count("behind");

    assertThat(page(0, 5)).isEqualTo(new MessagePage(sent.subList(0, 5), true, 0));
    assertThat(count("answered")).isEqualTo(answered + 1);
    assertThat(count("behind")).isEqualTo(behind);

    MessagePage last =
        store.messages.readPage(room, new PageRange.After(9), 5, new RoomHead(newest.seq(), 0));
    assertThat(last).isEqualTo(new MessagePage(List.of(sent.getLast(), newest), false, 0));
    assertThat(count("behind")).isEqualTo(behind + 1);
    MessagePage end =
        store.messages.readPage(room, new PageRange.Newest(), 1, new RoomHead(newest.seq(), 0));
    assertThat(end).isEqualTo(new MessagePage(List.of(newest), true, 0));
    assertThat(count("behind")).isEqualTo(behind + 2);
  }

  @Test
  void shouldListRecentChangesDespiteStandbyLag() {
    assertThat(store.roomList.list(ann, "", null, 10).items()).hasSize(1);

    TestStandbys.replay("pause");
    RoomId another = store.group(List.of(ann));
    store.rooms.removeMember(room, ann, StoreFixture.NOW);

    assertThat(store.roomList.list(ann, "", null, 10).items())
        .extracting(summary -> summary.room().roomId())
        .containsExactly(another);
    await().until(() -> number("kodama_standby_lag_seconds ") > 0.5);

    TestStandbys.replay("resume");
    await().until(() -> number("kodama_standby_lag_seconds ") == 0);
  }

  /** Amazon Aurora rejects these functions. */
  @ParameterizedTest
  @ValueSource(strings = {"pg_current_wal_flush_lsn", "pg_last_wal_replay_lsn"})
  void shouldReadOnlyHistoryFromAStandbyWithoutWalPositions(String function) {
    store.close();
    metrics = new Metrics();
    sendMessages(TestStandbys.database(metrics, List.of(function)));
    TestStandbys.replay("pause");
    store.group(List.of(ann));
    double answered = count("answered");

    assertThat(store.roomList.list(ann, "", null, 10).items()).hasSize(2);
    assertThat(page(0, 5).messages()).isEqualTo(sent.subList(0, 5));

    assertThat(count("answered")).isEqualTo(answered + 1);
    assertThat(number("kodama_standby_lag_seconds ")).isNaN();
  }

  @Test
  void shouldFallBackToPrimaryWhenStandbysAreDown() {
    STANDBYS.forEach(ClusterComponent::kill);

    assertThat(page(0, 20).messages()).isEqualTo(sent);
    assertThat(store.roomList.list(ann, "", null, 10).items()).hasSize(1);
    assertThat(count("away")).isGreaterThan(0);

    STANDBYS.forEach(ClusterComponent::start);
    awaitStandbyReads();
  }

  @Test
  void shouldTimeOutOnlyOnceOnPausedStandby() {
    Logger logger = (Logger) LoggerFactory.getLogger(Standby.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    STANDBYS.forEach(ClusterComponent::pause);
    try {
      for (int i = 0; i <= 100; i++) {
        assertThat(page(0, 20).messages()).isEqualTo(sent);
      }
    } finally {
      STANDBYS.forEach(ClusterComponent::resume);
      logger.detachAppender(log);
    }

    // Each read that times out on the standby logs one warning.
    assertThat(log.list)
        .filteredOn(event -> event.getLevel().equals(Level.WARN))
        .hasSizeLessThan(2);
  }

  @Test
  @Tag("long")
  void shouldReadQuicklyAfterAStandbyHasTimedOut() {
    STANDBYS.forEach(ClusterComponent::pause);
    try {
      assertThat(page(0, 20).messages()).isEqualTo(sent);
      long begin = System.nanoTime();
      for (int i = 0; i < 100; i++) {
        assertThat(page(0, 20).messages()).isEqualTo(sent);
      }
      assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(3));
    } finally {
      STANDBYS.forEach(ClusterComponent::resume);
    }
  }
}
