package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePlace;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import java.sql.SQLException;
import java.util.Collection;

/** The key of a message row: its room and sequence number. */
public record Place(RoomId room, long seq) {

  static Place of(Message message) {
    return new Place(message.roomId(), message.seq());
  }

  public static Place of(MessagePlace place) {
    return new Place(place.roomId(), place.seq());
  }

  /** Binds positions to a statement as two array parameters. */
  public static void set(Query statement, String rooms, String seqs, Collection<Place> places)
      throws SQLException {
    statement.setLongs(rooms, places, place -> place.room().value());
    statement.setLongs(seqs, places, Place::seq);
  }
}
