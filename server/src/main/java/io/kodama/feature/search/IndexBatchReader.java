package io.kodama.feature.search;

import io.kodama.core.store.Range;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.search.index.IndexCheckpoints.Checkpoint;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.jobs.ItemGuard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads new messages and changes in batches, prefetching one batch so that disk reads overlap with
 * indexing. A message that repeatedly cannot be read is omitted. Not thread-safe.
 */
final class IndexBatchReader {

  private static final int BATCH_SIZE = 2_500;
  private static final int MAX_CHANGES_PER_ROOM = 1_000;

  /** Bounds a batch whose messages are read separately, and therefore have no common budget. */
  private static final int MAX_SINGLE_READS = 100;

  /**
   * New messages and changes of some rooms.
   *
   * @param messageRanges the sequence ranges of the messages
   * @param changeRanges the revision ranges of the changes
   */
  record Batch(
      List<Range> messageRanges,
      List<Range> changeRanges,
      List<Message> messages,
      List<Message> changed) {}

  /** A room's indexed position and its target position. */
  record PendingRange(Checkpoint from, RoomHead to) {
    boolean isEmpty() {
      return from.seq() >= to.seq() && from.rev() >= to.rev();
    }
  }

  /** One sequence number of a room, or one revision. */
  private record Slot(RoomId room, boolean isChange, long number) {

    /** Differs from the indexer's key, because a successful read must not reset its failures. */
    String key() {
      return (isChange ? "stored change " : "stored message ") + room + "/" + number;
    }
  }

  private final SearchStore store;
  private final ItemGuard guard;
  private final Map<RoomId, PendingRange> remaining;
  private @Nullable CompletableFuture<Batch> prefetched;

  IndexBatchReader(SearchStore store, ItemGuard guard, Map<RoomId, PendingRange> rooms) {
    this.guard = guard;
    this.store = store;
    this.remaining = new LinkedHashMap<>(rooms);
    this.prefetched = prefetch();
  }

  boolean hasNext() {
    return prefetched != null;
  }

  Batch next() {
    try {
      Batch batch = Objects.requireNonNull(prefetched).join();
      prefetched = prefetch();
      return batch;
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private @Nullable CompletableFuture<Batch> prefetch() {
    return remaining.isEmpty()
        ? null
        : CompletableFuture.supplyAsync(this::readNext, Thread::startVirtualThread);
  }

  private Batch readNext() {
    Reading reading = new Reading();
    try {
      guard.run(nextSlots(), Slot::key, reading::read, reading::pass);
    } catch (RuntimeException e) {
      if (reading.passed.isEmpty()) {
        throw e;
      }
      // The next batch starts with the slot that failed.
    }
    Batch batch =
        new Batch(
            rangesOf(reading.passed, false),
            rangesOf(reading.passed, true),
            reading.messages,
            reading.changed);
    batch.messageRanges().forEach(range -> advance(range.roomId(), range.upTo(), 0));
    batch.changeRanges().forEach(range -> advance(range.roomId(), 0, range.upTo()));
    return batch;
  }

  private List<Slot> nextSlots() {
    List<Slot> slots = new ArrayList<>();
    var rooms = remaining.entrySet().iterator();
    while (slots.size() < BATCH_SIZE && rooms.hasNext()) {
      Map.Entry<RoomId, PendingRange> room = rooms.next();
      Checkpoint from = room.getValue().from();
      RoomHead to = room.getValue().to();
      long lastRev = Math.min(to.rev(), from.rev() + MAX_CHANGES_PER_ROOM);
      for (long rev = from.rev() + 1; rev <= lastRev && slots.size() < BATCH_SIZE; rev++) {
        slots.add(new Slot(room.getKey(), true, rev));
      }
      for (long seq = from.seq() + 1; seq <= to.seq() && slots.size() < BATCH_SIZE; seq++) {
        slots.add(new Slot(room.getKey(), false, seq));
      }
    }
    return slots;
  }

  private static List<Range> rangesOf(List<Slot> slots, boolean ofChanges) {
    List<Range> ranges = new ArrayList<>();
    for (Slot slot : slots) {
      if (slot.isChange() == ofChanges) {
        boolean continues = !ranges.isEmpty() && ranges.getLast().roomId().equals(slot.room());
        long after = continues ? ranges.removeLast().after() : slot.number() - 1;
        ranges.add(new Range(slot.room(), after, slot.number()));
      }
    }
    return ranges;
  }

  private void advance(RoomId room, long seq, long rev) {
    remaining.computeIfPresent(
        room,
        (_, range) -> {
          Checkpoint from = range.from();
          var next = new Checkpoint(Math.max(from.seq(), seq), Math.max(from.rev(), rev));
          var rest = new PendingRange(next, range.to());
          return rest.isEmpty() ? null : rest;
        });
  }

  /** Collects the first slots that fit into a batch. After a failure, it gets them one by one. */
  private final class Reading {
    final List<Slot> passed = new ArrayList<>();
    final List<Message> messages = new ArrayList<>();
    final List<Message> changed = new ArrayList<>();
    private boolean isFull;

    void read(List<Slot> slots) {
      if (!isFull) {
        int count =
            ReadBudget.fit(
                BATCH_SIZE, size -> readAll(slots.subList(0, Math.min(size, slots.size()))));
        isFull = count < slots.size() || passed.size() > MAX_SINGLE_READS;
      }
    }

    /** Keeps nothing until both queries have ended, because the read budget can abort them. */
    private int readAll(List<Slot> slots) {
      List<Message> added = store.readMessages(rangesOf(slots, false));
      changed.addAll(store.readChanges(rangesOf(slots, true)));
      messages.addAll(added);
      pass(slots);
      return slots.size();
    }

    void pass(List<Slot> slots) {
      if (!isFull) {
        passed.addAll(slots);
      }
    }
  }
}
