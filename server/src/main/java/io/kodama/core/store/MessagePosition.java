package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.RoomId;

/** The position of a message: its room and sequence number. */
public record MessagePosition(RoomId roomId, long seq) {

  public static MessagePosition of(Message message) {
    return new MessagePosition(message.roomId(), message.seq());
  }
}
