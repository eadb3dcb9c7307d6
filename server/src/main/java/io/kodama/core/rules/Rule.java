package io.kodama.core.rules;

import io.kodama.platform.http.ErrorReason;
import org.jspecify.annotations.Nullable;

/** A rule that can forbid a {@link RoomAction}, in the order of evaluation. */
public enum Rule {
  DIRECT_ROOM("Direct rooms cannot be changed."),
  EQUAL_RIGHTS("This conversation has no owner. To do this, create a private channel."),
  MANAGED_ROOM("An application manages this room. Only its backend can do this."),
  MANAGED_USER("An application manages your account. Only its backend can do this."),
  ADMINS_ONLY("Only the room owner and room admins can do this."),
  OWNER_ONLY("Only the room owner can do this."),
  OWNER_PROTECTED("The room owner cannot be removed or banned from the room."),
  EVENT_PUBLISHERS("You are not allowed to publish live events in this room."),
  GUEST("Guests cannot do this. Ask a member of the team."),
  COLLEAGUES_ONLY("Only the room owner and room admins can add guests and bots."),
  TEAM_PERMISSION("You do not have permission to do this. Contact an administrator."),
  ARCHIVED("The room is archived and read-only."),
  CHANNEL_PINS("Only the room owner and room admins can pin or unpin messages here."),
  BLOCKED_ROOM("This conversation is read-only because one user has blocked the other."),
  BLOCKED_USER(
      "You cannot add this user to a conversation because one of you has blocked the other."),
  BANNED("The user is banned from this room. A room admin can lift the ban."),
  ANNOUNCEMENT("Only room admins can post in this room. You can reply in a thread."),
  BLOCKED_WORD("The text contains a blocked word. Remove it and try again."),
  SLOW_MODE("Slow mode is on in this room.");

  private final String text;

  Rule(String text) {
    this.text = text;
  }

  /** Returns the error message. Released web apps recognize the words "blocked" and "word". */
  public String text() {
    return text;
  }

  /** Returns null if the error code is specific enough. */
  public @Nullable ErrorReason errorReason() {
    return switch (this) {
      case DIRECT_ROOM, EQUAL_RIGHTS -> ErrorReason.DIRECT_ROOM;
      case MANAGED_ROOM, MANAGED_USER -> ErrorReason.MANAGED;
      case ARCHIVED -> ErrorReason.ARCHIVED;
      case ANNOUNCEMENT -> ErrorReason.ANNOUNCEMENT;
      case BLOCKED_ROOM, BLOCKED_USER -> ErrorReason.BLOCKED;
      case BLOCKED_WORD -> ErrorReason.BLOCKED_WORD;
      default -> null;
    };
  }
}
