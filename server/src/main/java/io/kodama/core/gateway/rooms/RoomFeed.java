package io.kodama.core.gateway.rooms;

import io.kodama.core.gateway.coalesce.LargeRoomMarkers;
import io.kodama.core.store.RoomHead;
import io.kodama.model.RoomId;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's delivery state for one room: the {@code seq} up to which messages were dispatched
 * to the event loops that have a member. Reference-counted.
 *
 * <p>{@link #position} and the gap state are modified under the lock of {@link RoomFeeds}. There,
 * the position is written before {@link #shards} is read; on an event loop, it is read after the
 * shard was added. A message is therefore either covered by the position that a joining connection
 * sees, or delivered to that connection.
 */
public final class RoomFeed {

  /** The position of a room whose newest message is not yet known. */
  public static final long UNKNOWN = -1;

  /** Clients load all members of a room up to this size, so they know its authors. */
  static final int MAX_UNCROWDED = 500;

  private static final LoopShard[] NONE = {};

  /** How a hint relates to the current position. */
  enum HintOrder {
    /** The hint is the next message. */
    NEXT,
    /** The message was already dispatched. */
    OLD,
    /** Earlier messages are missing, and no gap fill is running. */
    GAP,
    /** Earlier messages are missing. The running gap fill reads this message too. */
    WAITS
  }

  private final RoomId roomId;
  private final CompletableFuture<Void> subscribed = new CompletableFuture<>();
  private int refCount;
  private volatile long position = UNKNOWN;
  private long newestAnnounced;
  private long newestAtLastCheck;
  private boolean fillingGap;
  private volatile LoopShard[] shards = NONE;
  private volatile int profileSubscribers;
  private volatile int mentionSubscribers;
  private final RevisionCursor revs = new RevisionCursor();
  private volatile @Nullable LargeRoomMarkers markers;
  private volatile @Nullable TypingLimiter typing;
  private @Nullable AnnouncedMentions mentions;

  RoomFeed(RoomId roomId) {
    this.roomId = roomId;
  }

  public RoomId roomId() {
    return roomId;
  }

  /**
   * Returns a future that completes, always normally, when hints for the room can arrive or the
   * wait has timed out.
   */
  public CompletableFuture<Void> subscribed() {
    return subscribed;
  }

  /** Returns the delivery position of the room's message changes. */
  RevisionCursor revs() {
    return revs;
  }

  public long position() {
    return position;
  }

  long newestAnnounced() {
    return newestAnnounced;
  }

  // Must be called under the map's lock for this room.

  void retain() {
    refCount++;
  }

  /** Releases a reference and returns true if it was the last. */
  boolean release() {
    return --refCount == 0;
  }

  // Guarded by the lock of RoomFeeds.

  /**
   * Classifies the {@code seq} of a committed message. Advances the position on {@link
   * HintOrder#NEXT}.
   */
  HintOrder offer(long seq) {
    newestAnnounced = Math.max(newestAnnounced, seq);
    if (position == UNKNOWN) {
      return HintOrder.WAITS;
    }
    if (seq <= position) {
      return HintOrder.OLD;
    }
    if (seq == position + 1) {
      position = seq;
      return HintOrder.NEXT;
    }
    return beginGapFill() ? HintOrder.GAP : HintOrder.WAITS;
  }

  /**
   * Sets the position if it is unknown. Returns true if later messages were announced and the
   * caller must fill the gap.
   */
  boolean initialize(long newestStored) {
    if (position == UNKNOWN) {
      position = newestStored;
    }
    return newestAnnounced > position && beginGapFill();
  }

  /**
   * Records that the store has this message. Returns true if it is missing here and no gap fill is
   * running.
   */
  boolean detectGap(long newestStored) {
    newestAnnounced = Math.max(newestAnnounced, newestStored);
    return position != UNKNOWN && newestStored > position && beginGapFill();
  }

  /**
   * Checks for a message that may still be in transit. Returns true only if it was already missing
   * at the previous check.
   */
  boolean detectPersistentGap(long newestStored) {
    boolean late = position != UNKNOWN && newestAtLastCheck > position;
    newestAtLastCheck = newestStored;
    return late && detectGap(newestStored);
  }

  /** Skips to a new position. Clients see a gap before the next dispatched message. */
  void jumpTo(long newPosition) {
    position = newPosition;
  }

  /** Discards all positions, because the database has lost part of the room's history. */
  void restartAt(RoomHead stored) {
    position = stored.seq();
    newestAnnounced = stored.seq();
    newestAtLastCheck = stored.seq();
    revs.reset(stored.rev());
    markers = null;
    synchronized (this) {
      mentions = null;
    }
  }

  private boolean beginGapFill() {
    if (fillingGap) {
      return false;
    }
    fillingGap = true;
    return true;
  }

  /** Ends the gap fill and returns true if no message is missing. */
  boolean endGapFill() {
    fillingGap = newestAnnounced > position;
    return !fillingGap;
  }

  /** Ends the gap fill because the announced messages do not exist. */
  void abandonGap() {
    newestAnnounced = position;
    fillingGap = false;
  }

  // Callable from any thread.

  /** Returns null unless the room was large at its last {@code head} frame. */
  @Nullable LargeRoomMarkers markers() {
    return markers;
  }

  void setMarkers(@Nullable LargeRoomMarkers newMarkers) {
    markers = newMarkers;
  }

  /**
   * Returns whether so many clients could look up an author at once that they are sent the profile.
   */
  boolean isCrowded() {
    return profileSubscribers > MAX_UNCROWDED;
  }

  synchronized void countProfileSubscribers(int change) {
    profileSubscribers += change;
  }

  boolean hasMentionSubscribers() {
    return mentionSubscribers > 0;
  }

  synchronized void countMentionSubscribers(int change) {
    mentionSubscribers += change;
  }

  synchronized AnnouncedMentions mentions() {
    if (mentions == null) {
      mentions = new AnnouncedMentions();
    }
    return mentions;
  }

  /** Returns null until a member has typed. */
  @Nullable TypingLimiter typing() {
    return typing;
  }

  /** Sets the limiter unless there is one, and returns the room's limiter. */
  synchronized TypingLimiter initTyping(TypingLimiter created) {
    TypingLimiter limiter = Objects.requireNonNullElse(typing, created);
    typing = limiter;
    return limiter;
  }

  /** Returns the event loops that have a member of the room. */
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
