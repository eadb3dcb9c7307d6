package io.kodama.core.gateway;

import io.kodama.core.store.RoomHead;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The room subscriptions of one connection. Each subscription owns one reference to its feed and
 * releases it on removal. Confined to the connection's event loop.
 */
final class Seats {

  private final Connection connection;
  private final LoopShard shard;
  private final RoomFeeds feeds;
  private final Map<RoomId, Seat> taken = new HashMap<>(4);

  /** Rooms whose membership is being verified before subscribing. */
  private final Set<RoomId> expected = new HashSet<>(1);

  Seats(Connection connection, LoopShard shard, RoomFeeds feeds) {
    this.connection = connection;
    this.shard = shard;
    this.feeds = feeds;
  }

  boolean has(RoomId room) {
    return taken.containsKey(room);
  }

  /** Returns a snapshot of the subscribed rooms. */
  Set<RoomId> rooms() {
    return Set.copyOf(taken.keySet());
  }

  /** Returns the room head at the time of subscription. */
  RoomHead told(RoomId room) {
    Seat seat = taken.get(room);
    return seat == null ? RoomHead.START : seat.told();
  }

  /** Returns a room head that is at least as new as everything sent to the client so far. */
  RoomHead known(RoomId room) {
    Seat seat = taken.get(room);
    return seat == null
        ? RoomHead.START
        : new RoomHead(
            Math.max(seat.after(), seat.feed().position()),
            seat.feed().revs().newest(seat.told().rev()));
  }

  /**
   * Subscribes to a room.
   *
   * @param feed already retained for this connection
   */
  void take(RoomFeed feed, RoomHead stored) {
    taken.put(feed.roomId(), shard.seat(connection, feed, stored));
  }

  /** Marks a room as pending while the user's membership is verified. */
  void expect(RoomId room) {
    expected.add(room);
  }

  /**
   * Subscribes to a pending room.
   *
   * @return false if the user has been removed or is already subscribed; the caller must then
   *     release the feed
   */
  boolean takeExpected(RoomFeed feed, RoomHead stored) {
    if (!expected.remove(feed.roomId()) || taken.containsKey(feed.roomId())) {
      return false;
    }
    take(feed, stored);
    return true;
  }

  /** Unsubscribes from a room. Returns false if the connection was not subscribed. */
  boolean leave(RoomId room) {
    expected.remove(room);
    Seat seat = taken.remove(room);
    if (seat == null) {
      return false;
    }
    shard.unseat(seat);
    feeds.release(List.of(seat.feed()));
    return true;
  }

  void leaveAll() {
    taken.values().forEach(shard::unseat);
    feeds.release(taken.values().stream().map(Seat::feed).toList());
    taken.clear();
    expected.clear();
  }
}
