package io.kodama.store.postgres;

import io.kodama.message.Message;
import io.kodama.message.RoomId;
import io.kodama.store.MessagePlace;
import java.sql.SQLException;
import java.util.Collection;

/** Where a message stands. */
record Place(RoomId room, long seq) {

  static Place of(Message message) {
    return new Place(message.roomId(), message.seq());
  }

  static Place of(MessagePlace place) {
    return new Place(place.roomId(), place.seq());
  }

  /** Hands places to a statement, as two lists. */
  static void set(Query statement, String rooms, String seqs, Collection<Place> places)
      throws SQLException {
    statement.setLongs(rooms, places, place -> place.room().value());
    statement.setLongs(seqs, places, Place::seq);
  }
}
