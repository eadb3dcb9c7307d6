package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The signed state of a {@code trigger_id}, which lets a bot open a modal for a user. The
 * components are numbers because the record is serialized.
 *
 * @param id unique, so that the use of a trigger can be recorded
 * @param issuedAt milliseconds since the epoch
 * @param viewId the view in which the user acted, or null
 * @param room the room in which the user acted, or null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Trigger(
    long id,
    long issuedAt,
    long bot,
    long user,
    @Nullable String tabId,
    @Nullable Long viewId,
    @Nullable Long room) {

  /** Slack allows 3 seconds, which a bot misses after a cold start. */
  public static final Duration LIFETIME = Duration.ofMinutes(1);

  public UserId userId() {
    return new UserId(user);
  }

  public @Nullable RoomId roomId() {
    return room == null ? null : new RoomId(room);
  }
}
