package io.kodama.core.gateway;

import io.kodama.model.RoomId;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/**
 * One room as this gateway follows it: up to which {@code seq} its messages were handed to the
 * event loops that have a member of it. Exists while somebody here holds it.
 *
 * <p>{@link #position} and the gap are changed under the lock of {@link RoomFeeds}; the position is
 * written before {@link #shards} is read there, and read after a shard was added on its loop, so
 * that a message is either below the position that a joining connection sees, or reaches it.
 */
final class RoomFeed {

  /** The position of a room whose newest message is not known yet. */
  static final long UNKNOWN = -1;

  private static final LoopShard[] NONE = {};

  /** What to do with a hint. */
  enum Verdict {
    /** It is the next message. */
    NEXT,
    /** It was handed on before. */
    OLD,
    /** Something before it is missing, and nobody is reading it yet. */
    GAP,
    /** Something before it is missing; whoever reads that now reads this too. */
    WAITS
  }

  private final RoomId roomId;
  private final CompletableFuture<Void> subscribed = new CompletableFuture<>();
  private int holders;
  private volatile long position = UNKNOWN;
  private long newestHeard;
  private long suspect;
  private boolean closing;
  private volatile LoopShard[] shards = NONE;
  private final RevPosition revs = new RevPosition();

  RoomFeed(RoomId roomId) {
    this.roomId = roomId;
  }

  RoomId roomId() {
    return roomId;
  }

  /** Completes, always normally, when hints about the room can arrive or the wait was given up. */
  CompletableFuture<Void> subscribed() {
    return subscribed;
  }

  /** Up to which change of its messages the room was told. */
  RevPosition revs() {
    return revs;
  }

  long position() {
    return position;
  }

  long newestHeard() {
    return newestHeard;
  }

  // Under the map's lock for the room.

  void hold() {
    holders++;
  }

  /** Whether nobody holds it any more. */
  boolean release() {
    return --holders == 0;
  }

  // Under the lock of RoomFeeds.

  /**
   * Looks at the {@code seq} of a committed message; on {@link Verdict#NEXT} the position moves.
   */
  Verdict offer(long seq) {
    newestHeard = Math.max(newestHeard, seq);
    if (position == UNKNOWN) {
      return Verdict.WAITS;
    }
    if (seq <= position) {
      return Verdict.OLD;
    }
    if (seq == position + 1) {
      position = seq;
      return Verdict.NEXT;
    }
    return beginClosing() ? Verdict.GAP : Verdict.WAITS;
  }

  /** Sets the position of a room that had none; true when messages after it were heard of. */
  boolean settle(long newestStored) {
    if (position == UNKNOWN) {
      position = newestStored;
    }
    return newestHeard > position && beginClosing();
  }

  /** The store has this message; true when it is missing here and nobody reads it yet. */
  boolean shouldReach(long newestStored) {
    newestHeard = Math.max(newestHeard, newestStored);
    return position != UNKNOWN && newestStored > position && beginClosing();
  }

  /**
   * The same for a message that may still be on its way: true when it was missing at the last look
   * already.
   */
  boolean shouldHaveReached(long newestStored) {
    boolean late = position != UNKNOWN && suspect > position;
    suspect = newestStored;
    return late && shouldReach(newestStored);
  }

  /** Gives up what lies between: the next message handed on shows a jump. */
  void jumpTo(long newPosition) {
    position = newPosition;
  }

  private boolean beginClosing() {
    if (closing) {
      return false;
    }
    closing = true;
    return true;
  }

  /** Whether nothing is missing any more; then the gap is closed. */
  boolean endClosing() {
    closing = newestHeard > position;
    return !closing;
  }

  /** What was heard of does not exist. */
  void abandonGap() {
    newestHeard = position;
    closing = false;
  }

  // Any thread.

  /** The event loops that have a member of the room. */
  LoopShard[] shards() {
    return shards;
  }

  synchronized void addShard(LoopShard shard) {
    LoopShard[] more = Arrays.copyOf(shards, shards.length + 1);
    more[shards.length] = shard;
    shards = more;
  }

  synchronized void removeShard(LoopShard shard) {
    shards = Arrays.stream(shards).filter(s -> s != shard).toArray(LoopShard[]::new);
  }
}
