package io.kodama.core.room;

import io.kodama.model.Times;
import io.kodama.platform.db.UnknownCursorException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;

/**
 * The position at which a page of the room list ended. Opaque to clients.
 *
 * @param activity a timestamp that PostgreSQL can parse
 */
record RoomListCursor(String activity, long roomId) {

  static final RoomListCursor START = new RoomListCursor("infinity", Long.MAX_VALUE);

  /** PostgreSQL has no year 0. */
  private static final Instant MIN_TIME = Instant.parse("0001-01-01T00:00:00Z");

  /**
   * Parses a cursor from a client.
   *
   * @throws UnknownCursorException if the server did not issue it
   */
  static RoomListCursor parse(String text) {
    try {
      String decoded = new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
      int space = decoded.indexOf(' ');
      String activity =
          Times.parse(decoded.substring(0, Math.max(0, space)))
              .filter(time -> !time.isBefore(MIN_TIME))
              .orElseThrow(UnknownCursorException::new)
              .toString();
      return new RoomListCursor(activity, Long.parseLong(decoded.substring(space + 1)));
    } catch (IllegalArgumentException e) {
      throw new UnknownCursorException();
    }
  }

  @Override
  public String toString() {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString((activity + " " + roomId).getBytes(StandardCharsets.UTF_8));
  }
}
