package io.kodama.feature.slack.events;

import io.kodama.feature.integrations.bots.BotFeatures;
import io.kodama.model.Room;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A queued event for one bot.
 *
 * @param id the same for each attempt
 * @param seq the message that it refers to, or 0
 * @param userId the user who acted or changed, if known
 * @param detail the reaction, the inviter's id or the room's name; otherwise empty
 * @param attempts the number of failed attempts
 * @param retryReason why the last attempt failed, in Slack's terms
 */
record BotEvent(
    long id,
    Kind kind,
    long seq,
    @Nullable UserId userId,
    String detail,
    Instant happenedAt,
    int attempts,
    String retryReason) {

  /** Older events are not sent. */
  static final Duration MAX_AGE = Duration.ofDays(1);

  /** Whether the message starts a thread with an assistant. */
  boolean startsAssistantThread() {
    return kind == Kind.MESSAGE && detail.equals("assistant");
  }

  enum Kind {
    MESSAGE,
    MENTION,
    /** The first visit or a message in a direct room starts a thread with an assistant. */
    THREAD_STARTED,
    EDITED,
    DELETED,
    REACTION_ADDED,
    REACTION_REMOVED,
    PINNED,
    UNPINNED,
    JOINED,
    LEFT,
    RENAMED,
    /** The detail is the ID of the new channel. */
    CHANNEL_CREATED,
    /** The detail is Slack's event type and the ID of the room, with a space between them. */
    ROOM_CHANGED,
    /** A user opened the direct room with the bot. */
    OPENED,
    /** An event that was queued with its JSON, which is the detail. */
    PREPARED,
    /** The detail is {@code joined} for a new user. */
    USER_CHANGED
  }

  boolean isSubscribed(BotFeatures bot, Optional<Room> room) {
    return switch (kind) {
      case MESSAGE, EDITED, DELETED ->
          room.map(BotEvent::messageEvent).filter(bot::subscribesTo).isPresent();
      case MENTION -> bot.subscribesTo("app_mention");
      case REACTION_ADDED -> bot.subscribesTo("reaction_added");
      case REACTION_REMOVED -> bot.subscribesTo("reaction_removed");
      case PINNED -> bot.subscribesTo("pin_added");
      case UNPINNED -> bot.subscribesTo("pin_removed");
      case JOINED -> bot.subscribesTo("member_joined_channel");
      case LEFT -> bot.subscribesTo("member_left_channel");
      case RENAMED ->
          room.map(in -> in.type() == RoomType.CHANNEL ? "channel_rename" : "group_rename")
              .filter(bot::subscribesTo)
              .isPresent();
      case CHANNEL_CREATED -> bot.subscribesTo("channel_created");
      case OPENED -> bot.subscribesTo("app_home_opened");
      case USER_CHANGED -> bot.subscribesTo(detail.equals("joined") ? "team_join" : "user_change");
      case THREAD_STARTED -> bot.subscribesTo("assistant_thread_started");
      case PREPARED, ROOM_CHANGED -> true; // checked when it was queued
    };
  }

  /** Returns the subscription that covers the messages of a room. */
  static String messageEvent(Room room) {
    return switch (room.type()) {
      case CHANNEL -> "message.channels";
      case GROUP -> room.isGroupMessage() ? "message.mpim" : "message.groups";
      case DIRECT -> "message.im";
    };
  }
}
