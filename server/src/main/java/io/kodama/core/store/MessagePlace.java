package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.RoomId;

/** Where a message stands. */
public record MessagePlace(RoomId roomId, long seq) {

  public static MessagePlace of(Message message) {
    return new MessagePlace(message.roomId(), message.seq());
  }
}
