package io.kodama.core.worker;

import static io.kodama.core.ingest.TestDrafts.ROOM;
import static io.kodama.core.ingest.TestDrafts.drafts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.balance.RendezvousHashing;
import io.kodama.core.balance.WorkerRegistry;
import io.kodama.core.ingest.IngestBatch;
import io.kodama.core.ingest.IngestConfig;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.ingest.PartitionReader;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.ingest.RoomPartitioner;
import io.kodama.core.ingest.TestDrafts;
import io.kodama.core.ingest.memory.MemoryIngestLog;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.DraftRejection;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class WorkerTest {

  private static final int PARTITIONS = 4;

  private final Metrics metrics = new Metrics();
  private final FakeMessageStore store = new FakeMessageStore();
  private final FakeDelivery delivery = new FakeDelivery();
  private final FakeWorkerRegistry registry = new FakeWorkerRegistry();
  private final MemoryIngestLog log =
      new MemoryIngestLog(
          new IngestConfig(PARTITIONS, 20_000, 1 << 24, 500, 1 << 18, Duration.ofMinutes(10)),
          metrics);
  private final AtomicLong nanos = new AtomicLong();

  /** Completes with how long a closing worker intends to keep reading. */
  private final CompletableFuture<Duration> handoverWait = new CompletableFuture<>();

  private volatile CompletableFuture<Void> handoverEnd = CompletableFuture.completedFuture(null);
  private final Worker worker =
      new Worker(
          log,
          store,
          delivery,
          registry,
          new WorkerConfig(500, 32, Duration.ofMillis(20)),
          InstantSource.system(),
          metrics,
          nanos::get,
          time -> {
            handoverWait.complete(time);
            handoverEnd.join();
          });

  @AfterEach
  void close() {
    handoverEnd.complete(null);
    worker.close();
    log.close();
    metrics.close();
  }

  @Test
  void shouldStoreInOrderPublishAndAck() {
    worker.start();
    List<CompletableFuture<Receipt>> receipts = append(drafts(ROOM, 0, 1000));

    assertThat(join(receipts)).containsOnly(new Receipt.Durable());
    assertThat(contents(store.messages)).isEqualTo(numbers(0, 1000));
    assertThat(contents(delivery.hints)).isEqualTo(numbers(0, 1000));
  }

  @Test
  void shouldIsolateBadDraftsAndStoreOthersInOrder() {
    List<Draft> sent = new ArrayList<>(drafts(ROOM, 0, 500));
    sent.set(250, withContent(sent.get(250), FakeMessageStore.POISON));
    sent.set(499, withContent(sent.get(499), FakeMessageStore.POISON));
    sent.set(100, withContent(sent.get(100), FakeMessageStore.NON_MEMBER));
    List<CompletableFuture<Receipt>> receipts = append(sent);
    worker.start();

    List<Receipt> results = join(receipts);

    assertThat(results.get(100)).isEqualTo(new Receipt.Refused(DraftRejection.NOT_MEMBER));
    assertThat(results.get(250)).isEqualTo(new Receipt.Refused(DraftRejection.UNSTORABLE));
    assertThat(results.get(499)).isEqualTo(new Receipt.Refused(DraftRejection.UNSTORABLE));
    assertThat(results.stream().filter(new Receipt.Durable()::equals)).hasSize(497);
    List<String> expected = new ArrayList<>(numbers(0, 500));
    expected.removeAll(List.of("100", "250", "499"));
    assertThat(contents(store.messages)).isEqualTo(expected);
    assertThat(store.batches.size()).isLessThan(50);
  }

  @Test
  void shouldRetryWhileStoreIsUnavailable() {
    store.isUnavailable = true;
    worker.start();
    List<CompletableFuture<Receipt>> receipts = append(drafts(ROOM, 0, 100));
    await().until(() -> store.batches.size() > 3);
    assertThat(receipts).allSatisfy(receipt -> assertThat(receipt).isNotDone());

    store.isUnavailable = false;

    assertThat(join(receipts)).containsOnly(new Receipt.Durable());
    assertThat(contents(store.messages)).isEqualTo(numbers(0, 100));
  }

  @Test
  void shouldRepublishMessagesCommittedByDeadWorker() throws Exception {
    List<CompletableFuture<Receipt>> receipts = append(drafts(ROOM, 0, 100));
    try (PartitionReader dying = log.open(RoomPartitioner.partitionOf(ROOM, PARTITIONS))) {
      IngestBatch batch = dying.poll(60, Duration.ZERO);
      store.append(batch.drafts());
    }
    worker.start();

    assertThat(join(receipts)).containsOnly(new Receipt.Durable());
    assertThat(contents(store.messages)).isEqualTo(numbers(0, 100));
    assertThat(contents(delivery.hints)).isEqualTo(numbers(0, 100));
  }

  @Test
  void shouldSurviveUnexpectedException() {
    store.hasBug = true;
    worker.start();

    assertThat(join(append(drafts(ROOM, 0, 100)))).containsOnly(new Receipt.Durable());
    assertThat(contents(store.messages)).isEqualTo(numbers(0, 100));
  }

  @Test
  void shouldAckWhatIsCommittedWhenTheHintFails() {
    delivery.isBroken = true;
    worker.start();

    assertThat(join(append(drafts(ROOM, 0, 10)))).containsOnly(new Receipt.Durable());
  }

  @Test
  void shouldReadOnlyItsShareAndTakeOverFromDeadWorkers() throws Exception {
    registry.live = Optional.of(List.of(registry.workerId(), "other-1", "other-2", "other-3"));
    worker.start();
    List<CompletableFuture<Receipt>> receipts =
        append(
            IntStream.range(0, PARTITIONS)
                .mapToObj(p -> TestDrafts.draft(TestDrafts.roomOf(p, PARTITIONS), p))
                .toList());
    await().until(() -> store.messages.size() == 1);
    awaitBalancing();
    Set<Integer> share =
        RendezvousHashing.partitionsOf(
            registry.workerId(), registry.live.orElseThrow(), PARTITIONS);
    for (int partition = 0; partition < PARTITIONS; partition++) {
      if (!share.contains(partition)) {
        // This would block if the worker had opened the partition.
        try (PartitionReader reader = log.open(partition)) {
          assertThat(reader.poll(1, Duration.ZERO).drafts()).hasSize(1);
        }
      }
    }
    assertThat(store.messages).hasSize(1);

    registry.live = Optional.of(List.of(registry.workerId()));

    assertThat(join(receipts)).containsOnly(new Receipt.Durable());
  }

  @Test
  void shouldReadAllPartitionsWhenLiveWorkersAreUnknown() {
    registry.live = Optional.empty();
    worker.start();
    for (int p = 0; p < PARTITIONS; p++) {
      assertThat(join(append(drafts(TestDrafts.roomOf(p, PARTITIONS), 0, 2))))
          .containsOnly(new Receipt.Durable());
    }
  }

  @Test
  void shouldKeepReadingDuringHandoverOnClose() {
    registry.live = Optional.of(List.of(registry.workerId(), "other"));
    handoverEnd = new CompletableFuture<>();
    worker.start();
    int mine =
        RendezvousHashing.partitionsOf(registry.workerId(), List.of("me", "other"), PARTITIONS)
            .iterator()
            .next();
    RoomId room = TestDrafts.roomOf(mine, PARTITIONS);
    assertThat(join(append(drafts(room, 0, 1)))).containsOnly(new Receipt.Durable());
    CompletableFuture<Void> closing =
        CompletableFuture.runAsync(worker::close, Thread::startVirtualThread);
    assertThat(handoverWait.join()).as("two heartbeats").isGreaterThan(Duration.ofMillis(40));
    assertThat(registry.hasLeft).isTrue();

    assertThat(join(append(drafts(room, 1, 2)))).containsOnly(new Receipt.Durable());
    handoverEnd.complete(null);
    closing.join();
  }

  @Test
  void shouldKeepReadingUntilNewWorkerIsReady() throws Exception {
    worker.start();
    List<String> both = List.of(registry.workerId(), "new");
    int lost = RendezvousHashing.partitionsOf("new", both, PARTITIONS).iterator().next();
    RoomId room = TestDrafts.roomOf(lost, PARTITIONS);
    assertThat(join(append(drafts(room, 0, 1)))).containsOnly(new Receipt.Durable());
    registry.live = Optional.of(both);
    awaitBalancing();

    assertThat(join(append(drafts(room, 1, 2)))).containsOnly(new Receipt.Durable());
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    try (PartitionReader next = log.open(lost)) {
      AtomicInteger number = new AtomicInteger(2);
      await()
          .until(
              () -> {
                int n = number.getAndIncrement();
                append(drafts(room, n, n + 1));
                return !next.poll(1, Duration.ZERO).drafts().isEmpty();
              });
    }
  }

  @Test
  void shouldReleaseUncommittedDraftsOnClose() throws Exception {
    store.isUnavailable = true;
    append(drafts(ROOM, 0, 100));
    worker.start();
    await().until(() -> !store.batches.isEmpty());

    worker.close();

    try (PartitionReader next = log.open(RoomPartitioner.partitionOf(ROOM, PARTITIONS))) {
      assertThat(next.poll(100, Duration.ZERO).drafts()).isEqualTo(drafts(ROOM, 0, 100));
    }
  }

  @Test
  void shouldReportEqualShareOfBacklogWithoutOwningAPartition() {
    IngestSource backlogged =
        new IngestSource() {
          @Override
          public int partitions() {
            return PARTITIONS;
          }

          @Override
          public long waitingFrames() {
            return 900;
          }

          @Override
          public PartitionReader open(int partition) {
            throw new AssertionError("the worker is not started");
          }

          @Override
          public void close() {}
        };
    WorkerConfig config = new WorkerConfig(500, 32, Duration.ofSeconds(1));
    try (Metrics own = new Metrics();
        Worker _ =
            new Worker(
                backlogged, store, delivery, registry, config, InstantSource.system(), own)) {
      registry.live = Optional.of(List.of("me", "second", "third"));
      assertThat(own.scrape())
          .contains("kodama_worker_backlog_frames 300.0", "kodama_worker_partitions 0.0");

      registry.live = Optional.empty();
      assertThat(own.scrape()).contains("kodama_worker_backlog_frames 900.0");
    }
  }

  /** Waits until the worker has completed a balancing round with the current list of workers. */
  private void awaitBalancing() {
    int polls = registry.polls.get();
    await().until(() -> registry.polls.get() > polls + 1);
  }

  private List<CompletableFuture<Receipt>> append(List<Draft> drafts) {
    return drafts.stream().map(draft -> log.append(draft).toCompletableFuture()).toList();
  }

  private static List<Receipt> join(List<CompletableFuture<Receipt>> receipts) {
    return receipts.stream().map(r -> r.orTimeout(60, TimeUnit.SECONDS).join()).toList();
  }

  private static List<String> contents(List<Message> messages) {
    return messages.stream().map(Message::content).toList();
  }

  private static List<String> numbers(int from, int to) {
    return IntStream.range(from, to).mapToObj(Integer::toString).toList();
  }

  private static Draft withContent(Draft d, String content) {
    return new DraftBuilder(d.roomId(), d.userId(), content, d.acceptedAt())
        .clientId(d.clientId())
        .messageType(d.messageType())
        .origin(d.origin())
        .build();
  }

  private static final class FakeWorkerRegistry implements WorkerRegistry {

    volatile Optional<List<String>> live = Optional.of(List.of(workerId()));
    volatile boolean hasLeft;
    final AtomicInteger polls = new AtomicInteger();

    @Override
    public String workerId() {
      return "me";
    }

    @Override
    public void join() {}

    @Override
    public Optional<List<String>> liveWorkers() {
      polls.incrementAndGet();
      return live;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void close() {
      hasLeft = true;
    }
  }
}
