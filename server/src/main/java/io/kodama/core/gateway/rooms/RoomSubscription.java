package io.kodama.core.gateway.rooms;

import io.kodama.core.protocol.ProtocolFeature;
import io.kodama.core.store.RoomHead;

/** A connection's subscription to a room. Confined to the connection's event loop. */
final class RoomSubscription {

  static final int NOT_OBSERVING = -1;

  private final RoomConnection connection;
  private final RoomFeed feed;
  private final long after;
  private final boolean wantsAuthors;
  private final boolean wantsMentions;
  private long rev;
  private int index;
  private int observerIndex = NOT_OBSERVING;

  /**
   * @param initialHead the room head at the time of subscription; the live stream starts after it
   */
  RoomSubscription(RoomConnection connection, RoomFeed feed, RoomHead initialHead) {
    this.connection = connection;
    this.feed = feed;
    this.rev = initialHead.rev();
    this.after = initialHead.seq();
    this.wantsAuthors = connection.usesHead() && connection.wantsProfileChanges();
    this.wantsMentions = connection.features().contains(ProtocolFeature.MENTIONS);
  }

  RoomConnection connection() {
    return connection;
  }

  RoomFeed feed() {
    return feed;
  }

  /** Returns the newest {@code seq} reported to the client when it subscribed. */
  long after() {
    return after;
  }

  /**
   * Returns the revision at which the subscription started. If it {@link #defersChanges}, this
   * advances with the changes that are queued for it.
   */
  long rev() {
    return rev;
  }

  void advanceRev(long queuedRev) {
    rev = Math.max(rev, queuedRev);
  }

  /** Returns whether the client accepts delayed and merged changes. */
  boolean defersChanges() {
    return connection.usesHead() && connection.wantsChanges();
  }

  /** Returns whether the client accepts the profiles of authors ahead of their messages. */
  boolean wantsAuthors() {
    return wantsAuthors;
  }

  /** Returns whether the client requested {@code mention} frames. */
  boolean wantsMentions() {
    return wantsMentions;
  }

  /** Returns the index in the room's subscription list. */
  int index() {
    return index;
  }

  void setIndex(int newIndex) {
    index = newIndex;
  }

  /** Returns the index in the room's list of observers, or {@link #NOT_OBSERVING}. */
  int observerIndex() {
    return observerIndex;
  }

  boolean isObserving() {
    return observerIndex != NOT_OBSERVING;
  }

  void setObserverIndex(int newIndex) {
    observerIndex = newIndex;
  }
}
