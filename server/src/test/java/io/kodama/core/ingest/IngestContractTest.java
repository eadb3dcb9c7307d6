package io.kodama.core.ingest;

import static io.kodama.core.ingest.TestDrafts.drafts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Contract for every ingest log. */
public abstract class IngestContractTest {

  protected static final int PARTITIONS = 2;
  protected static final int WINDOW = 1000;
  protected static final IngestConfig CONFIG = config(Duration.ofMinutes(4));
  protected static final RoomId ROOM = TestDrafts.roomOf(0, PARTITIONS);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** A receipt timeout for tests that expect it to expire. */
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(200);

  /** Returns the log under test, the same instance on every call within a test. */
  protected abstract IngestLog log();

  protected abstract IngestSource source();

  /** Prevents appends from becoming durable for the rest of the test. */
  protected abstract void stall() throws Exception;

  /** Replaces the log, which is still empty, with one that has this configuration. */
  protected abstract void reopen(IngestConfig config);

  private static IngestConfig config(Duration receiptTimeout) {
    return new IngestConfig(PARTITIONS, WINDOW, 1 << 20, 100, 64 * 1024, receiptTimeout);
  }

  @Test
  void shouldPreserveOrderWithinRoom() throws Exception {
    List<Draft> sent = drafts(ROOM, 0, 900);
    var receipts = append(sent);

    try (PartitionReader reader = source().open(0)) {
      assertThat(takeAndSettle(reader, sent.size())).isEqualTo(sent);
    }
    assertThat(receipts).allSatisfy(receipt -> assertThat(join(receipt)).isEqualTo(durable()));
  }

  @Test
  void shouldGiveAPartitionToOneReaderAtATime() throws Exception {
    List<Draft> sent = drafts(ROOM, 0, 51);
    append(sent.subList(0, 50));
    AtomicBoolean opened = new AtomicBoolean();
    List<Draft> second = new CopyOnWriteArrayList<>();
    Thread waiting;
    try (PartitionReader first = source().open(0)) {
      takeAll(first, 50);
      waiting =
          Thread.ofVirtual()
              .start(
                  () -> {
                    try (PartitionReader reader = source().open(0)) {
                      opened.set(true);
                      second.addAll(takeAndSettle(reader, sent.size()));
                    } catch (InterruptedException e) {
                      Thread.currentThread().interrupt();
                    }
                  });
      // Depending on the adapter, a standby reader blocks in open() or in take().
      await().until(() -> opened.get() || waiting.getState() == Thread.State.WAITING);
      append(sent.subList(50, 51));
      assertThat(takeAll(first, 1)).containsExactly(sent.getLast());
      assertThat(second).isEmpty();
    }
    assertThat(waiting.join(TIMEOUT)).isTrue();
    assertThat(second).isEqualTo(sent);
  }

  @Test
  void shouldRedeliverUnsettledDraftsFirst() throws Exception {
    List<Draft> sent = drafts(ROOM, 0, 600);
    append(sent);
    List<Draft> settled;
    try (PartitionReader reader = source().open(0)) {
      IngestBatch batch = takeBatch(reader, 20);
      settled = batch.drafts();
      batch.settle(List.of());
      takeBatch(reader, 20);
      takeBatch(reader, 20);
    }
    append(drafts(ROOM, 600, 650));

    try (PartitionReader reader = source().open(0)) {
      List<Draft> rest = takeAndSettle(reader, 650 - settled.size());
      assertThat(rest).isEqualTo(drafts(ROOM, settled.size(), 650));
    }
  }

  @Test
  void shouldNotRedeliverSettledDrafts() throws Exception {
    append(drafts(ROOM, 0, 10));
    try (PartitionReader reader = source().open(0)) {
      takeAndSettle(reader, 10);
    }
    assertNothingLeft();
  }

  @Test
  void shouldReadPartitionsIndependently() throws Exception {
    RoomId other = TestDrafts.roomOf(1, PARTITIONS);
    append(drafts(ROOM, 0, 5));
    append(drafts(other, 5, 9));
    try (PartitionReader zero = source().open(0);
        PartitionReader one = source().open(1)) {
      assertThat(takeAndSettle(one, 4)).isEqualTo(drafts(other, 5, 9));
      assertThat(takeAndSettle(zero, 5)).isEqualTo(drafts(ROOM, 0, 5));
    }
  }

  @Test
  void shouldThrowWhenReaderIsClosed() throws Exception {
    PartitionReader reader = source().open(0);
    reader.close();
    reader.close();
    assertThatThrownBy(() -> reader.poll(1, Duration.ofMillis(10)))
        .isInstanceOf(ReaderClosedException.class);
  }

  @Test
  void shouldReturnBusyImmediatelyWhenWindowIsFull() throws Exception {
    stall();
    var receipts = append(drafts(ROOM, 0, WINDOW + 50));

    assertThat(receipts.subList(0, WINDOW)).noneMatch(CompletableFuture::isDone);
    List<Receipt> rejected = new ArrayList<>();
    receipts.subList(WINDOW, WINDOW + 50).stream().map(r -> r.getNow(null)).forEach(rejected::add);
    assertThat(rejected)
        .allSatisfy(
            receipt ->
                assertThat(receipt)
                    .isInstanceOfSatisfying(
                        Receipt.Busy.class,
                        busy ->
                            assertThat(busy.retryAfter()).isGreaterThan(Duration.ofSeconds(1))));
  }

  @Test
  void shouldReturnBusyImmediatelyWhilePendingDraftsAreOld() throws Exception {
    reopen(config(SHORT_TIMEOUT));
    stall();
    append(drafts(ROOM, 0, 1));

    AtomicInteger appended = new AtomicInteger(1);
    await()
        .until(
            () -> {
              appended.incrementAndGet();
              return append(drafts(ROOM, 1, 2)).getFirst().getNow(null) instanceof Receipt.Busy;
            });
    assertThat(appended).as("the window is not full").hasValueLessThan(WINDOW);
  }

  @Test
  void shouldReturnBusyWhenReceiptTimesOut() throws Exception {
    reopen(config(SHORT_TIMEOUT));
    stall();
    var receipts = append(drafts(ROOM, 0, 10));

    assertThat(receipts)
        .allSatisfy(receipt -> assertThat(join(receipt)).isInstanceOf(Receipt.Busy.class));
  }

  @Test
  void shouldCompleteEveryReceiptWhenClosed() throws Exception {
    reopen(config(SHORT_TIMEOUT));
    stall();
    var receipts = append(drafts(ROOM, 0, 200));

    log().close();

    assertThat(receipts).allSatisfy(receipt -> assertThat(receipt).isCompleted());
    assertThat(append(drafts(ROOM, 200, 201)).getFirst().getNow(null))
        .isInstanceOf(Receipt.Busy.class);
  }

  /** Appends a marker to partition 0 and asserts that a new reader receives nothing before it. */
  protected final void assertNothingLeft() throws InterruptedException {
    List<Draft> marker = drafts(ROOM, 9_999, 10_000);
    append(marker);
    try (PartitionReader reader = source().open(0)) {
      assertThat(takeAndSettle(reader, 1)).isEqualTo(marker);
    }
  }

  protected final List<CompletableFuture<Receipt>> append(List<Draft> drafts) {
    return drafts.stream().map(draft -> log().append(draft).toCompletableFuture()).toList();
  }

  protected static Receipt join(CompletableFuture<Receipt> receipt) {
    return receipt.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  protected static Receipt durable() {
    return new Receipt.Durable();
  }

  /** Takes and settles batches until the given number of drafts has arrived. */
  protected static List<Draft> takeAndSettle(PartitionReader reader, int drafts)
      throws InterruptedException {
    return take(reader, drafts, true);
  }

  protected static List<Draft> takeAll(PartitionReader reader, int drafts)
      throws InterruptedException {
    return take(reader, drafts, false);
  }

  /** Returns the next batch, which must not be empty. */
  protected static IngestBatch takeBatch(PartitionReader reader, int maxDrafts)
      throws InterruptedException {
    IngestBatch batch = reader.poll(maxDrafts, TIMEOUT);
    assertThat(batch.drafts()).isNotEmpty();
    return batch;
  }

  private static List<Draft> take(PartitionReader reader, int drafts, boolean settle)
      throws InterruptedException {
    List<Draft> taken = new ArrayList<>();
    while (taken.size() < drafts) {
      IngestBatch batch = takeBatch(reader, 100);
      taken.addAll(batch.drafts());
      if (settle) {
        batch.settle(List.of());
      }
    }
    return taken;
  }
}
