package io.kodama.feature.search;

import io.kodama.core.store.RoomHead;
import io.kodama.feature.search.SearchStore.Range;
import io.kodama.feature.search.index.Places.Place;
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
final class Batches {

  private static final int AT_ONCE = 2_500;
  private static final int CHANGES_AT_ONCE = 1_000;

  /**
   * New messages and changes of some rooms.
   *
   * @param fresh the sequence ranges of the messages
   * @param changes the revision ranges of the changes
   */
  record Batch(
      List<Range> fresh, List<Range> changes, List<Message> messages, List<Message> changed) {}

  /** A room's indexed position and its target position. */
  record Way(Place from, RoomHead to) {}

  private final SearchStore store;
  private final Map<RoomId, Way> left;
  private @Nullable CompletableFuture<Batch> ahead;

  Batches(SearchStore store, Map<RoomId, Way> rooms) {
    this.store = store;
    this.left = new LinkedHashMap<>(rooms);
    this.ahead = read();
  }

  /** Returns the next batch, or empty when everything has been read. */
  Optional<Batch> next() {
    if (ahead == null) {
      return Optional.empty();
    }
    Batch batch = ahead.join();
    ahead = read();
    return Optional.of(batch);
  }

  private @Nullable CompletableFuture<Batch> read() {
    if (left.isEmpty()) {
      return null;
    }
    List<Range> fresh = new ArrayList<>();
    List<Range> changes = new ArrayList<>();
    int room = AT_ONCE;
    Iterator<Map.Entry<RoomId, Way>> rooms = left.entrySet().iterator();
    while (room > 0 && rooms.hasNext()) {
      Map.Entry<RoomId, Way> entry = rooms.next();
      Place from = entry.getValue().from();
      RoomHead to = entry.getValue().to();
      long upTo = Math.min(to.seq(), from.seq() + room);
      long upToRev = Math.min(to.rev(), from.rev() + CHANGES_AT_ONCE);
      if (upTo > from.seq()) {
        fresh.add(new Range(entry.getKey(), from.seq(), upTo));
      }
      if (upToRev > from.rev()) {
        changes.add(new Range(entry.getKey(), from.rev(), upToRev));
      }
      room -= (int) (upTo - from.seq() + upToRev - from.rev() + 1);
      if (upTo >= to.seq() && upToRev >= to.rev()) {
        rooms.remove();
      } else {
        entry.setValue(new Way(new Place(upTo, upToRev), to));
      }
    }
    return CompletableFuture.supplyAsync(
        () -> new Batch(fresh, changes, store.messages(fresh), store.changed(changes)),
        Thread::startVirtualThread);
  }
}
