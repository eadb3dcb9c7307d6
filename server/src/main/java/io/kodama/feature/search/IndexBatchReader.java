package io.kodama.feature.search;

import io.kodama.core.store.RoomHead;
import io.kodama.feature.search.SearchStore.Range;
import io.kodama.feature.search.index.IndexCheckpoints.Checkpoint;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  record PendingRange(Checkpoint from, RoomHead to) {}

  private final SearchStore store;
  private final Map<RoomId, PendingRange> remaining;
  private @Nullable CompletableFuture<Batch> prefetched;

  IndexBatchReader(SearchStore store, Map<RoomId, PendingRange> rooms) {
    this.store = store;
    this.remaining = new LinkedHashMap<>(rooms);
    this.prefetched = prefetch();
  }

  /** Returns the next batch, or empty when everything has been read. */
  Optional<Batch> next() {
    if (prefetched == null) {
      return Optional.empty();
    }
    Batch batch = prefetched.join();
    prefetched = prefetch();
    return Optional.of(batch);
  }

  private @Nullable CompletableFuture<Batch> prefetch() {
    if (remaining.isEmpty()) {
      return null;
    }
    List<Range> messageRanges = new ArrayList<>();
    List<Range> changeRanges = new ArrayList<>();
    int capacity = BATCH_SIZE;
    Iterator<Map.Entry<RoomId, PendingRange>> rooms = remaining.entrySet().iterator();
    while (capacity > 0 && rooms.hasNext()) {
      Map.Entry<RoomId, PendingRange> entry = rooms.next();
      Checkpoint from = entry.getValue().from();
      RoomHead to = entry.getValue().to();
      long upTo = Math.min(to.seq(), from.seq() + capacity);
      long upToRev = Math.min(to.rev(), from.rev() + MAX_CHANGES_PER_ROOM);
      if (upTo > from.seq()) {
        messageRanges.add(new Range(entry.getKey(), from.seq(), upTo));
      }
      if (upToRev > from.rev()) {
        changeRanges.add(new Range(entry.getKey(), from.rev(), upToRev));
      }
      capacity -= (int) (upTo - from.seq() + upToRev - from.rev() + 1);
      if (upTo >= to.seq() && upToRev >= to.rev()) {
        rooms.remove();
      } else {
        entry.setValue(new PendingRange(new Checkpoint(upTo, upToRev), to));
      }
    }
    return CompletableFuture.supplyAsync(
        () ->
            new Batch(
                messageRanges,
                changeRanges,
                store.readMessages(messageRanges),
                store.readChanges(changeRanges)),
        Thread::startVirtualThread);
  }
}
