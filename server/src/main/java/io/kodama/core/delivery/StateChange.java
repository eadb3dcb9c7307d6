package io.kodama.core.delivery;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A committed change of a user's private state. It carries no value: the user's devices fetch the
 * current one, so the order in which changes arrive does not matter.
 *
 * @param roomId null if the change is not limited to one room
 */
public record StateChange(UserId userId, Topic topic, @Nullable RoomId roomId) {

  /** What changed. The names are sent to clients and to other servers. */
  public enum Topic {
    MENTIONS,
    THREADS,
    SAVED,
    BLOCKS,
    ROOM_SETTINGS,
    SETTINGS,
    /** Changes may have been lost. */
    ALL;

    public String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
