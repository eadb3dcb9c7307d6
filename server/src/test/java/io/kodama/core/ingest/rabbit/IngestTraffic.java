package io.kodama.core.ingest.rabbit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.ingest.IngestBatch;
import io.kodama.core.ingest.PartitionReader;
import io.kodama.core.ingest.ReaderClosedException;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.ingest.TestDrafts;
import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Generates load during a fault. Senders write to several rooms, and workers open a new reader
 * whenever they lose one. At the end, every draft reported as durable must have been read, and the
 * first reads of each room's drafts must be in write order.
 */
final class IngestTraffic implements AutoCloseable {

  private static final int BURST = 20;

  /** Longer than a broker may take to restart. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final RabbitIngestLog log;
  private final List<Thread> senders = new ArrayList<>();
  private final List<Thread> workers = new ArrayList<>();
  private final Map<RoomId, List<CompletableFuture<Receipt>>> receipts = new TreeMap<>();
  private final List<Draft> read = Collections.synchronizedList(new ArrayList<>());
  private final AtomicInteger durable = new AtomicInteger();
  private final List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean sending = true;
  private volatile boolean reading = true;

  IngestTraffic(RabbitIngestLog log, int rooms) {
    this.log = log;
    IntStream.rangeClosed(1, rooms)
        .mapToObj(RoomId::new)
        .forEach(room -> receipts.put(room, Collections.synchronizedList(new ArrayList<>())));
    receipts.forEach((room, into) -> senders.add(start(() -> send(room, into))));
  }

  /** Starts the workers. */
  void work() {
    for (int partition = 0; partition < log.partitions(); partition++) {
      int mine = partition;
      workers.add(start(() -> work(mine)));
    }
  }

  /** Waits until the given number of additional drafts is durable. */
  void awaitDurable(int drafts) {
    int before = durable.get();
    await().atMost(TIMEOUT).until(() -> durable.get() >= before + drafts);
  }

  /**
   * Stops sending, waits for the receipts, and verifies that every durable draft was read in order.
   */
  void stopAndVerify() throws InterruptedException {
    sending = false;
    for (Thread sender : senders) {
      assertThat(sender.join(TIMEOUT)).isTrue();
    }
    await().atMost(TIMEOUT).untilAsserted(this::checkAllRead);
    reading = false;
    for (Thread worker : workers) {
      assertThat(worker.join(TIMEOUT)).isTrue();
    }
    checkOrder();
    assertThat(failures).isEmpty();
  }

  /** Stops all threads without checking the results. */
  @Override
  public void close() {
    sending = false;
    reading = false;
    senders.forEach(Thread::interrupt);
    workers.forEach(Thread::interrupt);
  }

  int read() {
    return read.size();
  }

  int durable() {
    return durable.get();
  }

  private void checkAllRead() {
    Set<Draft> all = new HashSet<>(List.copyOf(read));
    List<Draft> missing = new ArrayList<>();
    receipts.forEach(
        (room, roomReceipts) -> {
          for (int i = 0; i < roomReceipts.size(); i++) {
            Draft draft = TestDrafts.draft(room, i);
            if (roomReceipts.get(i).join() instanceof Receipt.Durable && !all.contains(draft)) {
              missing.add(draft);
            }
          }
        });
    assertThat(missing).isEmpty();
  }

  private void checkOrder() {
    Set<Draft> first = new LinkedHashSet<>(List.copyOf(read));
    receipts
        .keySet()
        .forEach(
            room ->
                assertThat(first.stream().filter(draft -> draft.roomId().equals(room)))
                    .isSortedAccordingTo((a, b) -> Integer.compare(number(a), number(b))));
  }

  private void send(RoomId room, List<CompletableFuture<Receipt>> into) {
    while (sending) {
      int from = into.size();
      for (Draft draft : TestDrafts.drafts(room, from, from + BURST)) {
        CompletableFuture<Receipt> receipt = log.append(draft).toCompletableFuture();
        into.add(receipt);
        receipt.thenAccept(
            answer -> {
              if (answer instanceof Receipt.Durable) {
                durable.incrementAndGet();
              }
            });
      }
      into.getLast().copy().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
  }

  private void work(int partition) {
    while (reading) {
      try (PartitionReader reader = log.open(partition)) {
        while (reading) {
          IngestBatch batch = reader.poll(100, Duration.ofMillis(100));
          read.addAll(batch.drafts());
          batch.settle(List.of());
        }
      } catch (ReaderClosedException e) {
        Thread.onSpinWait(); // Open another reader.
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private static int number(Draft draft) {
    return Integer.parseInt(draft.content());
  }

  private Thread start(Runnable task) {
    return Thread.ofVirtual()
        .uncaughtExceptionHandler((_, failure) -> failures.add(failure))
        .start(task);
  }
}
