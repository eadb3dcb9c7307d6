package io.kodama.feature.search;

import io.kodama.core.store.EpochChange;
import io.kodama.core.store.Range;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.feature.search.IndexBatchReader.Batch;
import io.kodama.feature.search.IndexBatchReader.PendingRange;
import io.kodama.feature.search.index.IndexCheckpoints;
import io.kodama.feature.search.index.IndexCheckpoints.Checkpoint;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Tracks the rooms whose heads are beyond the checkpoints of an index. Not thread-safe. */
final class PendingRooms {

  private final SearchStore store;
  private final SearchIndex index;
  private final IndexCheckpoints positions;
  private final Map<RoomId, RoomHead> heads = new LinkedHashMap<>();
  private long cursor = RoomChangeFeed.START;
  private boolean hasChangedIndex;

  PendingRooms(SearchStore store, SearchIndex index, IndexCheckpoints positions) {
    this.store = store;
    this.index = index;
    this.positions = positions;
  }

  /** Reads the heads, and removes deleted rooms. Returns whether the index needs a commit. */
  boolean poll() throws IOException {
    ChangedRooms changed = store.findChangedRooms(cursor);
    for (RoomId room : changed.deleted(positions::rooms)) {
      removeRoom(room);
    }
    if (changed.complete()) {
      removeRestoredRooms();
    }
    for (var room : changed.rooms().entrySet()) {
      onRoomHead(room.getKey(), room.getValue().head());
    }
    cursor = changed.cursor();
    boolean needsCommit = hasChangedIndex;
    hasChangedIndex = false;
    return needsCommit;
  }

  /** Removes the rooms in which a restore has lost indexed text, even if they have grown since. */
  private void removeRestoredRooms() throws IOException {
    EpochChange change = store.findEpochChange(positions.epoch(), positions.rooms());
    if (change.epoch() == positions.epoch()) {
      return;
    }
    heads.clear();
    for (RoomId room : positions.rooms()) {
      Checkpoint position = positionOf(room);
      if (change.hasLost(room, new RoomHead(position.seq(), position.rev()))) {
        removeRoom(room);
      }
    }
    positions.setEpoch(change.epoch());
    hasChangedIndex = true;
  }

  private void onRoomHead(RoomId room, RoomHead head) throws IOException {
    Checkpoint position = positions.get(room);
    if (position != null && (head.seq() < position.seq() || head.rev() < position.rev())) {
      removeRoom(room); // the store was restored from an older backup
      position = null;
    }
    if (position == null) {
      // Its messages will be read in their current state, which includes all earlier changes.
      position = new Checkpoint(0, head.rev());
      positions.put(room, position);
    }
    if (head.seq() > position.seq() || head.rev() > position.rev()) {
      heads.put(room, head);
    }
  }

  private void removeRoom(RoomId room) throws IOException {
    index.deleteRoom(room);
    positions.remove(room);
    heads.remove(room);
    hasChangedIndex = true;
  }

  private Checkpoint positionOf(RoomId room) {
    return Objects.requireNonNull(positions.get(room));
  }

  /** Returns the number of messages and changes that are not indexed yet. */
  long countBacklog() {
    return heads.entrySet().stream()
        .mapToLong(
            entry ->
                entry.getValue().seq()
                    - positionOf(entry.getKey()).seq()
                    + entry.getValue().rev()
                    - positionOf(entry.getKey()).rev())
        .sum();
  }

  Map<RoomId, PendingRange> ranges() {
    Map<RoomId, PendingRange> ranges = new LinkedHashMap<>();
    heads.forEach((room, head) -> ranges.put(room, new PendingRange(positionOf(room), head)));
    return ranges;
  }

  /** Moves the checkpoints past a batch. */
  void advance(Batch batch) {
    for (Range range : batch.messageRanges()) {
      positions.put(range.roomId(), new Checkpoint(range.upTo(), positionOf(range.roomId()).rev()));
    }
    for (Range range : batch.changeRanges()) {
      positions.put(range.roomId(), new Checkpoint(positionOf(range.roomId()).seq(), range.upTo()));
    }
    heads
        .entrySet()
        .removeIf(
            entry -> new PendingRange(positionOf(entry.getKey()), entry.getValue()).isEmpty());
  }
}
