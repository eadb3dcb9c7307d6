package io.kodama.bench.workday;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/** The types of server frames, most frequent first. The server writes the type first. */
public enum FrameType {
  READ,
  MESSAGE,
  PRESENCE,
  CHANGES,
  HEAD,
  TYPING,
  PONG,
  ACK,
  STATE,
  WELCOME,
  PEOPLE,
  OTHER;

  private static final FrameType[] ALL = values();

  @SuppressWarnings("ImmutableEnumChecker") // never modified
  private final byte[] prefix = ("{\"type\":\"" + label() + '"').getBytes(StandardCharsets.UTF_8);

  static FrameType of(byte[] text, int from, int to) {
    for (FrameType type : ALL) {
      int length = type.prefix.length;
      if (to - from > length && Arrays.equals(text, from, from + length, type.prefix, 0, length)) {
        return type;
      }
    }
    return OTHER;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
