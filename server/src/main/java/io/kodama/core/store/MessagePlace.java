package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.RoomId;

/** The position of a message: its room and sequence number. */
public record MessagePlace(RoomId roomId, long seq) {

  public static MessagePlace of(Message message) {
    return new MessagePlace(message.roomId(), message.seq());
  }
}
