package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.connection.ConnectionState.Identity;
import io.kodama.core.gateway.rooms.RoomFeed;
import io.kodama.core.store.EpochChange;
import io.kodama.core.store.RoomHead;
import java.util.List;

/**
 * The state loaded for a connection before its welcome.
 *
 * @param rooms ordered by most recent activity, each retained for the connection
 * @param epoch the epoch in which the rooms were read, compared with the client's
 */
record HandshakeResult(Identity identity, List<JoinedRoom> rooms, EpochChange epoch) {

  /**
   * @param stored the room's head in the store, read after the subscription was active
   * @param readSeq the user's read marker
   */
  record JoinedRoom(RoomFeed feed, RoomHead stored, long readSeq) {}
}
