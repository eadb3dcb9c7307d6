package io.kodama.feature.mailbox;

import io.kodama.feature.integrations.incoming.IncomingWebhookStore.IncomingWebhook;
import io.kodama.model.RoomId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An email address that posts to a room.
 *
 * @param alias in lowercase
 * @param assignedAt when it was created or got its alias
 * @param language of the notices in its messages
 */
record RoomAddress(
    IncomingWebhook webhook,
    String token,
    @Nullable String alias,
    Instant assignedAt,
    String language,
    @Nullable String roomName,
    boolean isArchived) {

  RoomId room() {
    return webhook.roomId();
  }

  /** Omits the token. */
  @Override
  public String toString() {
    return "RoomAddress[%d]".formatted(webhook.id());
  }
}
