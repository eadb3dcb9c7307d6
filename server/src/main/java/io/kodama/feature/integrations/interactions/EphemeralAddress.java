package io.kodama.feature.integrations.interactions;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Identifies an ephemeral message, and where it is shown. The components are numbers because the
 * record is serialized into {@link BotTickets}.
 *
 * @param createdAt milliseconds since the epoch
 * @param threadSeq the root message of its thread, or null
 */
public record EphemeralAddress(
    long id, long createdAt, long room, long recipient, @Nullable Long threadSeq) {

  public String ephemeralId() {
    return Long.toString(id);
  }

  public Instant timestamp() {
    return Instant.ofEpochMilli(createdAt);
  }

  public RoomId roomId() {
    return new RoomId(room);
  }

  public UserId recipientId() {
    return new UserId(recipient);
  }
}
