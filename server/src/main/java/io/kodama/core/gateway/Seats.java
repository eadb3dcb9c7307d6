package io.kodama.core.gateway;

import io.kodama.core.store.RoomHead;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The rooms that one connection sits in. Each seat stands for one hold of its feed, which is given
 * back with the seat. On the connection's loop.
 */
final class Seats {

  private final Connection connection;
  private final LoopShard shard;
  private final RoomFeeds feeds;
  private final Map<RoomId, Seat> taken = new HashMap<>(4);

  /** Rooms that are being looked up to be added. */
  private final Set<RoomId> expected = new HashSet<>(1);

  Seats(Connection connection, LoopShard shard, RoomFeeds feeds) {
    this.connection = connection;
    this.shard = shard;
    this.feeds = feeds;
  }

  boolean has(RoomId room) {
    return taken.containsKey(room);
  }

  /** The rooms, as they are now. */
  Set<RoomId> rooms() {
    return Set.copyOf(taken.keySet());
  }

  /** Where the room stood when the client took its seat. */
  RoomHead told(RoomId room) {
    Seat seat = taken.get(room);
    return seat == null ? RoomHead.START : seat.told();
  }

  /** No older than what the client was told of up to now. */
  RoomHead known(RoomId room) {
    Seat seat = taken.get(room);
    return seat == null
        ? RoomHead.START
        : new RoomHead(
            Math.max(seat.after(), seat.feed().position()),
            seat.feed().revs().newest(seat.told().rev()));
  }

  /**
   * Takes a seat.
   *
   * @param feed held for the connection
   */
  void take(RoomFeed feed, RoomHead stored) {
    taken.put(feed.roomId(), shard.seat(connection, feed, stored));
  }

  /** The user is about to be in this room: it is being looked up. */
  void expect(RoomId room) {
    expected.add(room);
  }

  /**
   * Takes a seat in a room that was expected.
   *
   * @return false when the user was removed meanwhile or sits in it already; the caller gives back
   *     its hold
   */
  boolean takeExpected(RoomFeed feed, RoomHead stored) {
    if (!expected.remove(feed.roomId()) || taken.containsKey(feed.roomId())) {
      return false;
    }
    take(feed, stored);
    return true;
  }

  /** The user is no longer in this room; false when it was not. */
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
