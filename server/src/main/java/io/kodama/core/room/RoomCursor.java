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
record RoomCursor(String activity, long roomId) {

  static final RoomCursor START = new RoomCursor("infinity", Long.MAX_VALUE);

  /** PostgreSQL has no year 0. */
  private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");

  /**
   * Parses a cursor from a client.
   *
   * @throws UnknownCursorException if the server did not issue it
   */
  static RoomCursor parse(String text) {
    try {
      String remote = new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
      int space = remote.indexOf(' ');
      String activity =
          Times.parse(remote.substring(0, Math.max(0, space)))
              .filter(time -> !time.isBefore(FIRST))
              .orElseThrow(UnknownCursorException::new)
              .toString();
      return new RoomCursor(activity, Long.parseLong(remote.substring(space + 1)));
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
