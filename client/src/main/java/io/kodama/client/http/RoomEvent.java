package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A membership change or rename in a room.
 *
 * @param number increases with each event of the room
 * @param afterSeq the room's newest message at the time, or 0 if there was none
 * @param userId the user who joined, left or renamed the room
 * @param byUserId the user who added or removed them, or null if they acted themselves
 * @param name the room's new name, or null unless it was renamed
 */
public record RoomEvent(
    long number,
    long afterSeq,
    Kind kind,
    String userId,
    @Nullable String byUserId,
    @Nullable String name,
    Instant timestamp) {

  public enum Kind {
    JOINED,
    LEFT,
    RENAMED,
    /** A kind added by a later version. */
    OTHER;

    @JsonCreator
    static Kind of(String word) {
      for (Kind kind : values()) {
        if (kind.word().equals(word)) {
          return kind;
        }
      }
      return OTHER;
    }

    @JsonValue
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
