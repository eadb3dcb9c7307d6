package io.kodama.core.gateway.coalesce;

import io.kodama.core.store.RoomStore.OpenedRoom;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The two highest read markers of a large room. They show whether any member other than its author
 * has read a message, so clients need no others. Loading them reads all members, so read signals
 * keep them current, and they survive a change of the members unless one of their two users has
 * left. Thread-safe.
 */
public final class LargeRoomMarkers {

  /** Limits the effect of a signal that was lost unnoticed. */
  static final Duration MAX_AGE = Duration.ofMinutes(5);

  private final Instant expiresAt;
  private final List<ReadMarker> highest = new ArrayList<>(3);

  /**
   * The highest markers that signals have reported. A loaded marker must not suppress a frame,
   * because clients that opened the room earlier may not know it.
   */
  private final List<ReadMarker> signaled = new ArrayList<>(3);

  private long stateRev;
  private int membersCount;
  private boolean loaded;
  private boolean missedSignals;

  /** The instance must receive signals before the markers for {@link #load} are read. */
  public LargeRoomMarkers(OpenedRoom room, Instant now) {
    this.stateRev = room.versions().stateRev();
    this.membersCount = room.membersCount();
    this.expiresAt = now.plus(MAX_AGE);
  }

  public synchronized void load(List<ReadMarker> stored) {
    stored.forEach(marker -> raise(highest, marker));
    loaded = true;
  }

  /** Returns whether {@link #highest} is valid for this state of the room. */
  public synchronized boolean isCurrent(OpenedRoom room, Instant now) {
    return isUsable(now) && stateRev == room.versions().stateRev();
  }

  private synchronized boolean isUsable(Instant now) {
    return loaded && !missedSignals && now.isBefore(expiresAt);
  }

  /**
   * Tries to make the markers valid for this state of the room, and returns whether they are.
   *
   * @param lookup returns the markers of those users who are still members, and of the newest
   *     members; may block
   */
  public boolean refresh(
      OpenedRoom room, Instant now, Function<List<UserId>, List<ReadMarker>> lookup) {
    if (isCurrent(room, now)) {
      return true;
    }
    if (!isUsable(now)) {
      return false;
    }
    List<UserId> readers = highest().stream().map(ReadMarker::userId).toList();
    List<ReadMarker> stored = lookup.apply(readers);
    if (!stored.stream().map(ReadMarker::userId).toList().containsAll(readers)) {
      return false;
    }
    synchronized (this) {
      load(stored);
      signaled.clear(); // its users may have left without a signal
      stateRev = room.versions().stateRev();
      membersCount = room.membersCount();
    }
    return true;
  }

  /** Returns at most two markers, the highest first. */
  public synchronized List<ReadMarker> highest() {
    return List.copyOf(highest);
  }

  /** Records a marker that advanced, and returns whether clients need its {@code read} frame. */
  public synchronized boolean onRead(ReadMarker marker) {
    raise(highest, marker);
    return raise(signaled, marker) || membersCount <= OpenedRoom.MAX_READ_MARKERS;
  }

  public synchronized void onMembersRemoved(List<UserId> users) {
    membersCount -= users.size();
    signaled.removeIf(marker -> users.contains(marker.userId()));
  }

  public synchronized void onPossibleLoss() {
    missedSignals = true;
  }

  /** Adds a marker if it raises one of the two highest. In a tie, the earlier marker stays. */
  private static boolean raise(List<ReadMarker> two, ReadMarker marker) {
    int rank = 0;
    while (rank < two.size() && two.get(rank).seq() >= marker.seq()) {
      if (rank == 1 || two.get(rank).userId().equals(marker.userId())) {
        return false;
      }
      rank++;
    }
    two.removeIf(lower -> lower.userId().equals(marker.userId()));
    two.add(rank, marker);
    if (two.size() > 2) {
      two.removeLast();
    }
    return true;
  }
}
