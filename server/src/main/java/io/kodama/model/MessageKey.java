package io.kodama.model;

import java.util.UUID;

/**
 * Identifies a message before it has a sequence number: its room, its sender and the sender's
 * client id.
 */
public record MessageKey(RoomId roomId, UserId userId, UUID clientId) {

  public static MessageKey of(Draft draft) {
    return new MessageKey(draft.roomId(), draft.userId(), draft.clientId());
  }

  public static MessageKey of(Message message) {
    return new MessageKey(message.roomId(), message.userId(), message.clientId());
  }
}
