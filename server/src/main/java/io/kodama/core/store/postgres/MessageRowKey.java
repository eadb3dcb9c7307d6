package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.SqlParameters;
import java.util.Collection;

/** The key of a message row: its room and sequence number. */
public record MessageRowKey(RoomId room, long seq) {

  static MessageRowKey of(Message message) {
    return new MessageRowKey(message.roomId(), message.seq());
  }

  public static MessageRowKey of(MessagePosition position) {
    return new MessageRowKey(position.roomId(), position.seq());
  }

  /** Binds positions to a statement as two array parameters, and returns the statement. */
  public static <Q extends SqlParameters<Q>> Q bind(
      Q statement, String rooms, String seqs, Collection<MessageRowKey> positions) {
    return statement
        .setLongs(rooms, positions, position -> position.room().value())
        .setLongs(seqs, positions, MessageRowKey::seq);
  }
}
