package io.kodama.feature.search;

import io.kodama.core.store.Range;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.search.index.IndexCheckpoints.Checkpoint;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.ReadBudget;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Reads new messages and changes in batches, prefetching one batch so that disk reads overlap with
 * indexing. Not thread-safe.
 */
final class IndexBatchReader {

  private static final int BATCH_SIZE = 2_500;
  private static final int MAX_CHANGES_PER_ROOM = 1_000;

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

  private final SearchStore store;
  private final Map<RoomId, PendingRange> remaining;
  private @Nullable CompletableFuture<Batch> prefetched;

  IndexBatchReader(SearchStore store, Map<RoomId, PendingRange> rooms) {
    this.store = store;
    this.remaining = new LinkedHashMap<>(rooms);
    this.prefetched = prefetch();
  }

  boolean hasNext() {
    return prefetched != null;
  }

  Batch next() {
    Batch batch = Objects.requireNonNull(prefetched).join();
    prefetched = prefetch();
    return batch;
  }

  private @Nullable CompletableFuture<Batch> prefetch() {
    return remaining.isEmpty()
        ? null
        : CompletableFuture.supplyAsync(
            () -> ReadBudget.fit(BATCH_SIZE, this::read), Thread::startVirtualThread);
  }

  /** Advances only after both queries, because the read budget can abort them. */
  private Batch read(int size) {
    List<Range> messageRanges = new ArrayList<>();
    List<Range> changeRanges = new ArrayList<>();
    Map<RoomId, PendingRange> advanced = new LinkedHashMap<>();
    int capacity = size;
    Iterator<Map.Entry<RoomId, PendingRange>> rooms = remaining.entrySet().iterator();
    while (capacity > 0 && rooms.hasNext()) {
      Map.Entry<RoomId, PendingRange> entry = rooms.next();
      Checkpoint from = entry.getValue().from();
      RoomHead to = entry.getValue().to();
      long upTo = Math.min(to.seq(), from.seq() + capacity);
      long upToRev = Math.min(to.rev(), from.rev() + Math.min(size, MAX_CHANGES_PER_ROOM));
      if (upTo > from.seq()) {
        messageRanges.add(new Range(entry.getKey(), from.seq(), upTo));
      }
      if (upToRev > from.rev()) {
        changeRanges.add(new Range(entry.getKey(), from.rev(), upToRev));
      }
      capacity -= (int) (upTo - from.seq() + upToRev - from.rev() + 1);
      advanced.put(entry.getKey(), new PendingRange(new Checkpoint(upTo, upToRev), to));
    }
    Batch batch =
        new Batch(
            messageRanges,
            changeRanges,
            store.readMessages(messageRanges),
            store.readChanges(changeRanges));
    advanced.forEach(
        (room, rest) -> remaining.compute(room, (_, _) -> rest.isEmpty() ? null : rest));
    return batch;
  }
}
