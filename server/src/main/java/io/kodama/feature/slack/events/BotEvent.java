package io.kodama.feature.slack.events;

import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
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
    /** A message in a direct room starts a thread with an assistant. */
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
    /** A user opened the direct room with the bot. */
    OPENED,
    /** An event that was queued with its JSON, which is the detail. */
    PREPARED,
    /** The detail is {@code joined} for a new user. */
    USER_CHANGED
  }
}
