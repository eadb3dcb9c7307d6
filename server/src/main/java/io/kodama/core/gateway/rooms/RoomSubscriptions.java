package io.kodama.core.gateway.rooms;

import io.kodama.core.store.RoomHead;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The room subscriptions of one connection. Each subscription owns one reference to its feed and
 * releases it on removal. Confined to the connection's event loop.
 */
public final class RoomSubscriptions {

  private final RoomConnection connection;
  private final LoopShard shard;
  private final RoomFeeds feeds;
  private final ReadMarkerHandler readMarkers;
  private final Map<RoomId, RoomSubscription> subscriptions = new HashMap<>(4);

  /** Rooms whose membership is being verified before subscribing. */
  private final Set<RoomId> pending = new HashSet<>(1);

  /** The rooms of the last {@code focus} frame. The user may not be a member of them yet. */
  private List<RoomId> focused = List.of();

  public RoomSubscriptions(
      RoomConnection connection, RoomFeeds feeds, ReadMarkerHandler readMarkers) {
    this.connection = connection;
    this.shard = connection.shard();
    this.feeds = feeds;
    this.readMarkers = readMarkers;
  }

  public boolean has(RoomId room) {
    return subscriptions.containsKey(room);
  }

  @Nullable RoomSubscription find(RoomId room) {
    return subscriptions.get(room);
  }

  /** Returns a snapshot of the subscribed rooms. */
  public Set<RoomId> rooms() {
    return Set.copyOf(subscriptions.keySet());
  }

  /** Returns the room head at which a new subscription starts. */
  public RoomHead initialHead(RoomId room) {
    RoomSubscription subscription = subscriptions.get(room);
    return subscription == null
        ? RoomHead.START
        : new RoomHead(subscription.after(), subscription.rev());
  }

  /** Returns a room head that is at least as new as everything sent to the client so far. */
  public RoomHead currentHead(RoomId room) {
    RoomSubscription subscription = subscriptions.get(room);
    return subscription == null
        ? RoomHead.START
        : new RoomHead(
            Math.max(subscription.after(), subscription.feed().position()),
            subscription.feed().revs().newest(subscription.rev()));
  }

  /**
   * Subscribes to a room.
   *
   * @param feed already retained for this connection
   */
  public void subscribe(RoomFeed feed, RoomHead stored) {
    subscriptions.put(feed.roomId(), shard.subscribe(connection, feed, stored));
    updateObserving(feed.roomId());
  }

  /** Replaces the rooms for which the connection receives other users' activity. */
  void focus(List<RoomId> rooms) {
    List<RoomId> previous = focused;
    focused = rooms;
    previous.forEach(this::updateObserving);
    rooms.forEach(this::updateObserving);
  }

  private void updateObserving(RoomId room) {
    RoomSubscription subscription = subscriptions.get(room);
    boolean observing = !connection.usesFocus() || focused.contains(room);
    if (subscription != null && subscription.isObserving() != observing) {
      shard.setObserving(subscription, observing);
      if (observing && connection.usesHead()) {
        readMarkers.requestHead(subscription);
      }
    }
  }

  /** Marks a room as pending while the user's membership is verified. */
  void markPending(RoomId room) {
    pending.add(room);
  }

  /**
   * Subscribes to a pending room.
   *
   * @return false if the user has been removed or is already subscribed; the caller must then
   *     release the feed
   */
  boolean subscribeIfPending(RoomFeed feed, RoomHead stored) {
    if (!pending.remove(feed.roomId()) || subscriptions.containsKey(feed.roomId())) {
      return false;
    }
    subscribe(feed, stored);
    return true;
  }

  /** Unsubscribes from a room. Returns false if the connection was not subscribed. */
  public boolean unsubscribe(RoomId room) {
    pending.remove(room);
    RoomSubscription subscription = subscriptions.remove(room);
    if (subscription == null) {
      return false;
    }
    shard.unsubscribe(subscription);
    feeds.release(List.of(subscription.feed()));
    return true;
  }

  public void unsubscribeAll() {
    subscriptions.values().forEach(shard::unsubscribe);
    feeds.releaseLater(subscriptions.values().stream().map(RoomSubscription::feed).toList(), shard);
    subscriptions.clear();
    pending.clear();
  }
}
