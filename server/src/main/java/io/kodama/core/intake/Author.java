package io.kodama.core.intake;

import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Who submits messages, as the entrance knows them. Asked on the thread that calls {@link
 * Intake#take}; an answer may block where that thread may.
 */
public interface Author {

  UserId userId();

  /** The connection that hears of a late refusal; null when there is none. */
  Draft.@Nullable Origin origin();

  /**
   * Counts one message against the author's rate limit.
   *
   * @return null when it may be sent now; otherwise how long until it may
   */
  @Nullable Duration waitBeforeNext();

  boolean isMemberOf(RoomId room);

  /** Whether a room is only there to be read. The author is a member. */
  boolean isArchived(RoomId room);

  /**
   * The newest message of a room that the author may have seen, as far as the entrance knows
   * without asking anybody. The author is a member.
   */
  long newestIn(RoomId room);

  /** The author's messages that are on their way. */
  Line line();
}
