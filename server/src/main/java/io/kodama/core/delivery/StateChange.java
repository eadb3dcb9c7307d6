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
 * @param rev the new revision of the sidebar; 0 for other topics
 */
public record StateChange(UserId userId, Topic topic, @Nullable RoomId roomId, long rev) {

  public StateChange(UserId userId, Topic topic, @Nullable RoomId roomId) {
    this(userId, topic, roomId, 0);
  }

  public static StateChange ofSidebar(UserId user, long rev) {
    return new StateChange(user, Topic.SIDEBAR, null, rev);
  }

  /** What changed. The names are sent to clients and to other servers. */
  public enum Topic {
    MENTIONS,
    THREADS,
    SAVED,
    SCHEDULED,
    /** Only in the change log: no server publishes it as a hint. */
    REQUESTS,
    DRAFTS,
    /** The modals of bots. */
    VIEWS,
    /** A bot's Home tab. */
    HOME,
    REMINDERS,
    BLOCKS,
    ROOM_SETTINGS,
    SETTINGS,
    /** Sent as a {@code sidebar} frame. */
    SIDEBAR,
    /** Changes may have been lost. */
    ALL;

    public String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
