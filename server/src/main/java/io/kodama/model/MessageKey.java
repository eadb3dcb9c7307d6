package io.kodama.model;

import java.util.UUID;

/**
 * What a message is known by before it has a place: who sent it where, under which id of theirs.
 */
public record MessageKey(RoomId roomId, UserId userId, UUID clientId) {

  public static MessageKey of(Draft draft) {
    return new MessageKey(draft.roomId(), draft.userId(), draft.clientId());
  }

  public static MessageKey of(Message message) {
    return new MessageKey(message.roomId(), message.userId(), message.clientId());
  }
}
