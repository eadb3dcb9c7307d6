package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ForwardSource;
import io.kodama.client.frame.NewPost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates the arguments of {@link KodamaClient} before a frame is queued. */
final class RequestValidator {

  private static final int MAX_PRESENCE_USERS = 1_000;
  private static final int MAX_NAME_LENGTH = 64;

  /** Maximum length of an event's JSON data, in characters. The server's limit is lower. */
  private static final int MAX_EVENT_DATA_LENGTH = 64 * 1024;

  private static final int MAX_NOTE_BYTES = 32_768;

  private RequestValidator() {}

  /**
   * Checks for errors that the server could not report per message. An oversized frame would close
   * this connection and every later one, and a lone surrogate would arrive altered.
   */
  static @Nullable RefusedException validate(String content, int maxContent) {
    if (content.codePointCount(0, content.length()) > maxContent) {
      return new RefusedException(
          ErrorCode.TOO_LARGE, "content is longer than " + maxContent + " characters");
    }
    if (content.codePoints().anyMatch(c -> c >= 0xD800 && c <= 0xDFFF)) {
      return new RefusedException(ErrorCode.BAD_REQUEST, "content contains an unpaired surrogate");
    }
    return null;
  }

  static @Nullable RefusedException validate(NewPost post, int maxContent) {
    ForwardSource source = post.forward();
    if (post.roomId().length() > MAX_NAME_LENGTH
        || (source != null && source.roomId().length() > MAX_NAME_LENGTH)
        || post.messageType().length() > MAX_NAME_LENGTH) {
      return new RefusedException(ErrorCode.BAD_REQUEST, "the room ID or message type is too long");
    }
    return post.isNote() ? validateNote(post.content()) : validate(post.content(), maxContent);
  }

  static @Nullable RefusedException validate(Change change, int maxContent) {
    return change.editsNote() ? validateNote(change.text()) : validate(change.text(), maxContent);
  }

  private static @Nullable RefusedException validateNote(String content) {
    return content.getBytes(StandardCharsets.UTF_8).length > MAX_NOTE_BYTES
        ? new RefusedException(
            ErrorCode.TOO_LARGE, "content is longer than " + MAX_NOTE_BYTES + " bytes")
        : validate(content, MAX_NOTE_BYTES);
  }

  static void checkPage(long afterSeq, int limit) {
    if (afterSeq < 0 || limit < 1 || limit > PendingSyncs.MAX_PAGE_SIZE) {
      throw new IllegalArgumentException(
          "afterSeq must be at least 0 and limit 1 to 200, but got " + afterSeq + " and " + limit);
    }
  }

  static void checkPresence(List<String> userIds) {
    if (userIds.size() > MAX_PRESENCE_USERS) {
      throw new IllegalArgumentException(
          "At most 1,000 users can be watched, but got " + userIds.size());
    }
  }

  static void checkFocus(List<String> roomIds) {
    if (roomIds.size() > RoomFocus.MAX_ROOMS) {
      throw new IllegalArgumentException(
          "At most 10 rooms can be in focus, but got " + roomIds.size());
    }
    roomIds.forEach(RequestValidator::checkName);
  }

  static void checkEvent(ClientFrame.Event event) {
    checkName(event.roomId());
    checkName(event.name());
    if (event.data().length() > MAX_EVENT_DATA_LENGTH) {
      throw new IllegalArgumentException(
          "The event data is too large: " + event.data().length() + " characters");
    }
  }

  /** Rejects long names, because an oversized frame would close the connection. */
  static void checkName(String name) {
    if (name.length() > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException("The ID or event name is too long: " + name);
    }
  }
}
