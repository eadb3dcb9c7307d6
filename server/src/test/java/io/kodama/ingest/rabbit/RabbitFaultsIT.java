package io.kodama.ingest.rabbit;

import static io.kodama.ingest.Drafts.draft;
import static io.kodama.ingest.Drafts.drafts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.config.IngestConfig;
import io.kodama.ingest.Drafts;
import io.kodama.ingest.IngestBatch;
import io.kodama.ingest.PartitionReader;
import io.kodama.ingest.ReaderClosedException;
import io.kodama.ingest.Receipt;
import io.kodama.message.Draft;
import io.kodama.message.RoomId;
import io.kodama.telemetry.Metrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What holds when the broker or the network does not. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RabbitFaultsIT {

  private static final int PARTITIONS = 2;
  private static final RoomId ROOM = Drafts.roomOf(0, PARTITIONS);
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final Duration PATIENCE = Duration.ofSeconds(45);

  private TestBroker broker;
  private Relay relay;
  private Metrics metrics;
  private RabbitIngestLog log;

  @BeforeAll
  void startBroker(@TempDir Path folder) {
    broker = new TestBroker(folder);
  }

  @AfterAll
  void stopBroker() {
    broker.close();
  }

  @BeforeEach
  void prepare() throws Exception {
    broker.empty(PARTITIONS);
    relay = new Relay(broker.port());
    metrics = new Metrics();
    log = connect(TIMEOUT);
  }

  @AfterEach
  void close() {
    log.close();
    metrics.close();
    relay.close();
  }

  @Test
  void shouldLoseNothingAndKeepOrderWhileTheNetworkBreaksAgainAndAgain() throws Exception {
    try (Traffic traffic = new Traffic(log, 4)) {
      traffic.work();
      for (int i = 0; i < 6; i++) {
        traffic.flow(200);
        relay.cut();
        traffic.flow(200);
        relay.loseAnswers();
        traffic.jam();
        relay.restore();
      }
      traffic.endAndCheck();
      assertThat(traffic.read()).as("some were sent twice").isGreaterThan(traffic.durable());
    }
  }

  @Test
  void shouldLoseNothingAndKeepOrderWhenTheBrokerIsKilled() throws Exception {
    try (Traffic traffic = new Traffic(log, 4)) {
      // A new quorum queue is remembered over a kill when RabbitMQ's table of them has rested for
      // half a second (ra_directory, auto_save); on a busy machine that takes its time.
      traffic.flow(Duration.ofSeconds(4));
      broker.node().kill();
      traffic.jam();
      assertThat(log.isReady()).isFalse();

      broker.node().start();
      traffic.work();

      traffic.flow(500);
      traffic.endAndCheck();
      assertThat(log.isReady()).isTrue();
    }
  }

  @Test
  void shouldAnswerBusyInTimeWhileTheBrokerIsAwayAndKeepTheOrderOfWhatItTook() throws Exception {
    reconnect(Duration.ofSeconds(1));
    broker.node().pause();
    long began = System.nanoTime();
    List<CompletableFuture<Receipt>> busy = append(0, 50);

    assertThat(busy).allSatisfy(r -> assertThat(join(r)).isInstanceOf(Receipt.Busy.class));
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(2));
    await().atMost(PATIENCE).until(() -> !log.isReady());
    broker.node().resume();

    await().atMost(PATIENCE).until(log::isReady);
    CompletableFuture<Receipt> later = append(50, 51).getFirst();
    assertThat(join(later)).isEqualTo(new Receipt.Durable());
    assertThat(firstReadings(51)).isEqualTo(drafts(ROOM, 0, 51));
  }

  @Test
  void shouldGiveBackInOrderWhatAReaderHeldWhenItsConnectionIsLost() throws Exception {
    for (int i = 0; i < 20; i++) {
      join(append(i, i + 1).getFirst());
    }
    try (PartitionReader reader = log.open(0)) {
      IngestBatch settled = reader.take(3, PATIENCE);
      settled.settle(List.of());
      IngestBatch held = reader.take(3, PATIENCE);
      relay.cut();

      assertThatThrownBy(() -> reader.take(1, PATIENCE)).isInstanceOf(ReaderClosedException.class);
      assertThatThrownBy(() -> held.settle(List.of())).isInstanceOf(ReaderClosedException.class);
      assertThat(settled.drafts()).isEqualTo(drafts(ROOM, 0, settled.drafts().size()));
    }
    List<Draft> rest = firstReadings(20);
    assertThat(rest.getLast()).isEqualTo(draft(ROOM, 19));
    assertThat(number(rest.getFirst())).isLessThanOrEqualTo(3);
    assertThat(rest).isEqualTo(drafts(ROOM, number(rest.getFirst()), 20));
  }

  @Test
  void shouldGiveBackInOrderWhatAReaderHeldAgainAndAgain() throws Exception {
    for (int i = 0; i < 30; i++) {
      join(append(i, i + 1).getFirst());
    }
    for (int attempt = 0; attempt < 30; attempt++) {
      try (PartitionReader reader = log.open(0)) {
        assertThat(reader.take(1, PATIENCE).drafts()).isEqualTo(drafts(ROOM, 0, 1));
        reader.take(attempt % 5, Duration.ZERO);
      }
    }
    assertThat(firstReadings(30)).isEqualTo(drafts(ROOM, 0, 30));
  }

  @Test
  void shouldHandOverAPartitionFromOneProcessToAnother() throws Exception {
    Metrics others = new Metrics();
    RabbitIngestLog other =
        RabbitIngestLog.connect(
            List.of(broker.uri()), config(TIMEOUT), 4, "other", _ -> {}, others);
    PartitionReader first = log.open(0);
    try (PartitionReader second = other.open(0)) {
      join(append(0, 1).getFirst());
      assertThat(first.take(1, PATIENCE).drafts()).isEqualTo(drafts(ROOM, 0, 1));
      join(append(1, 2).getFirst());
      assertThat(second.take(1, Duration.ofMillis(300)).drafts()).isEmpty();

      first.close();

      assertThat(second.take(1, PATIENCE).drafts()).isEqualTo(drafts(ROOM, 0, 1));
      assertThat(second.take(1, PATIENCE).drafts()).isEqualTo(drafts(ROOM, 1, 2));
    } finally {
      first.close();
      other.close();
      others.close();
    }
  }

  @Test
  void shouldBeBusyWhileTheBrokerIsShortOfMemory() throws Exception {
    reconnect(Duration.ofSeconds(1));
    broker.node().control("set_vm_memory_high_watermark", "absolute", "1");
    List<CompletableFuture<Receipt>> receipts = append(0, 5);

    assertThat(receipts).allSatisfy(r -> assertThat(join(r)).isInstanceOf(Receipt.Busy.class));
    assertThat(log.isReady()).isFalse();
    broker.node().control("set_vm_memory_high_watermark", "absolute", "1GB");

    await().atMost(PATIENCE).until(log::isReady);
    // As a client does: a broker that has just come round may need more than the second it is
    // given.
    await()
        .atMost(PATIENCE)
        .until(() -> join(append(5, 6).getFirst()), new Receipt.Durable()::equals);
    assertThat(firstReadings(6)).isEqualTo(drafts(ROOM, 0, 6));
  }

  @Test
  void shouldKeepTheOrderWhenTheBrokerRefusesFrames() throws Exception {
    broker.node().control("set_policy", "narrow", "^kodama", "{\"max-length\":2}");
    try {
      List<CompletableFuture<Receipt>> receipts = append(0, 500);
      await().atMost(PATIENCE).until(() -> receipts.getFirst().isDone());
      assertThat(receipts.getLast()).isNotDone();

      assertThat(firstReadings(500)).isEqualTo(drafts(ROOM, 0, 500));
      assertThat(receipts).allSatisfy(r -> assertThat(join(r)).isEqualTo(new Receipt.Durable()));
    } finally {
      broker.node().control("clear_policy", "narrow");
    }
  }

  @Test
  void shouldFurnishABrokerThatCameBackEmpty() throws Exception {
    join(append(0, 1).getFirst());
    broker.empty(PARTITIONS);
    relay.cut();

    assertThat(join(append(1, 2).getFirst())).isEqualTo(new Receipt.Durable());
    assertThat(firstReadings(1)).isEqualTo(drafts(ROOM, 1, 2));
    assertThatThrownBy(
            () ->
                RabbitIngestLog.connect(
                    List.of(broker.uri()),
                    new IngestConfig(4, 10, 1 << 20, 10, 1 << 16, Duration.ofSeconds(1)),
                    4,
                    "other",
                    _ -> {},
                    new Metrics()))
        .hasMessageContaining("made with 2");
  }

  @Test
  void shouldGoOnPublishingAfterAFaultOfItsOwn() throws Exception {
    AtomicBoolean faulty = new AtomicBoolean(true);
    LongSupplier clock =
        () -> {
          if (Thread.currentThread().getName().equals("ingest-publisher")
              && faulty.getAndSet(false)) {
            throw new IllegalStateException("planted");
          }
          return System.nanoTime();
        };
    try (Publisher publisher =
        new Publisher(
            new Broker(List.of(broker.uri()), "faulty"),
            new Topology(PARTITIONS),
            config(Duration.ofSeconds(5)),
            metrics,
            clock)) {
      publisher.start();

      var receipt = publisher.append(0, FrameCodec.encode(drafts(ROOM, 0, 1).getFirst()));

      assertThat(join(receipt)).isEqualTo(new Receipt.Durable());
      assertThat(faulty).isFalse();
    }
  }

  private void reconnect(Duration receiptTimeout) {
    log.close();
    metrics.close();
    metrics = new Metrics();
    log = connect(receiptTimeout);
  }

  private RabbitIngestLog connect(Duration receiptTimeout) {
    return RabbitIngestLog.connect(
        List.of(relay.via(broker.uri())), config(receiptTimeout), 4, "test", _ -> {}, metrics);
  }

  private static IngestConfig config(Duration receiptTimeout) {
    return new IngestConfig(PARTITIONS, 100_000, 16 << 20, 100, 64 * 1024, receiptTimeout);
  }

  private List<CompletableFuture<Receipt>> append(int from, int to) {
    return drafts(ROOM, from, to).stream()
        .map(draft -> log.append(draft).toCompletableFuture())
        .toList();
  }

  /** Reads partition 0, across lost readers, up to the draft before a number; each draft once. */
  private List<Draft> firstReadings(int end) throws InterruptedException {
    List<Draft> read = new ArrayList<>();
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (System.nanoTime() < deadline) {
      try (PartitionReader reader = log.open(0)) {
        while (System.nanoTime() < deadline) {
          IngestBatch batch = reader.take(100, Duration.ofMillis(200));
          batch.drafts().stream().filter(draft -> !read.contains(draft)).forEach(read::add);
          batch.settle(List.of());
          if (!read.isEmpty() && batch.drafts().isEmpty() && number(read.getLast()) >= end - 1) {
            return read;
          }
        }
      } catch (ReaderClosedException e) {
        Thread.onSpinWait(); // and open another
      }
    }
    return read;
  }

  private static int number(Draft draft) {
    return Integer.parseInt(draft.content());
  }

  private static Receipt join(CompletableFuture<Receipt> receipt) {
    return receipt.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }
}
