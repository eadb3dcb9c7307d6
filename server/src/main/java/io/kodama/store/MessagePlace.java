package io.kodama.store;

import io.kodama.message.Message;
import io.kodama.message.RoomId;

/** Where a message stands. */
public record MessagePlace(RoomId roomId, long seq) {

  public static MessagePlace of(Message message) {
    return new MessagePlace(message.roomId(), message.seq());
  }
}
