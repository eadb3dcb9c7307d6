package io.kodama.core.protocol;

import static io.kodama.core.protocol.JsonScanner.DECLINED;
import static io.kodama.core.protocol.JsonScanner.at;
import static io.kodama.core.protocol.JsonScanner.literal;
import static io.kodama.core.protocol.JsonScanner.plainString;
import static io.kodama.core.protocol.JsonScanner.separator;

import io.kodama.core.live.RetainMode;
import io.kodama.model.RoomId;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of {@link ClientFrameParser} for valid {@code event} frames without unknown fields.
 * The general parser handles every other frame, and so produces all errors.
 */
final class EventFrameParser {

  private static final byte[] TYPE = quoted("type");
  private static final byte[] EVENT = quoted("event");
  private static final byte[] ROOM_ID = quoted("room_id");
  private static final byte[] NAME = quoted("name");
  private static final byte[] DATA = quoted("data");
  private static final byte[] KEEP = quoted("keep");
  private static final byte[] LAST = quoted(RetainMode.LAST.wire());
  private static final byte[] HERE = quoted(RetainMode.HERE.wire());

  private EventFrameParser() {}

  /** Returns the same event as the general parser, or null to leave the frame to that parser. */
  static ClientFrame.@Nullable Event parse(byte[] frame) {
    boolean hasType = false;
    String room = null;
    String name = null;
    RawJson data = null;
    RetainMode keep = RetainMode.NO;
    int key = separator(frame, 0, '{');
    int end;
    do {
      byte initial = at(frame, key + 1);
      if (initial == 't' && !hasType) {
        hasType = true;
        end = literal(frame, valueOf(frame, key, TYPE), EVENT);
      } else if (initial == 'r' && room == null) {
        int value = valueOf(frame, key, ROOM_ID);
        end = plainString(frame, value);
        room = text(frame, value, end);
      } else if (initial == 'n' && name == null) {
        int value = valueOf(frame, key, NAME);
        end = plainString(frame, value);
        name = text(frame, value, end);
      } else if (initial == 'd' && data == null) {
        int value = valueOf(frame, key, DATA);
        end = JsonScanner.value(frame, value);
        data = end == DECLINED ? null : RawJson.of(frame, value, end);
      } else if (initial == 'k' && keep == RetainMode.NO) {
        int value = valueOf(frame, key, KEEP);
        keep = at(frame, value + 1) == 'l' ? RetainMode.LAST : RetainMode.HERE;
        end = literal(frame, value, keep == RetainMode.LAST ? LAST : HERE);
      } else {
        return null;
      }
      key = separator(frame, end, ',');
    } while (key != DECLINED);
    boolean isComplete = separator(frame, end, '}') == frame.length;
    return isComplete && hasType && room != null && name != null && data != null
        ? new ClientFrame.Event(RoomId.parse(room), room, name, data, keep)
        : null;
  }

  /** Returns the index of a field's value, if the field has the expected key. */
  private static int valueOf(byte[] frame, int key, byte[] expected) {
    return separator(frame, literal(frame, key, expected), ':');
  }

  private static @Nullable String text(byte[] frame, int from, int end) {
    return end == DECLINED
        ? null
        : new String(frame, from + 1, end - from - 2, StandardCharsets.ISO_8859_1);
  }

  private static byte[] quoted(String text) {
    return ('"' + text + '"').getBytes(StandardCharsets.US_ASCII);
  }
}
