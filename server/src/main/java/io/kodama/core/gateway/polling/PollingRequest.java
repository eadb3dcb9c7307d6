package io.kodama.core.gateway.polling;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request of an open session: the line {@code COMMAND NUMBER SECRET.GATEWAY}, and then one line
 * for each frame.
 *
 * @param number the number of a {@code send}, or the position that the client has received
 */
record PollingRequest(
    Command command, long number, String secret, String gatewayId, List<byte[]> frames) {

  static final int MAX_FRAMES = 100;

  private static final Pattern FIRST_LINE =
      Pattern.compile("(send|wait|read|close) (\\d{1,15}) (\\p{XDigit}{32})\\.(.{1,300})");

  enum Command {
    SEND,
    /** Returns the next frames, and waits if there are none. */
    WAIT,
    /** Returns the next frames without waiting. */
    READ,
    CLOSE
  }

  /** Returns empty if the body is malformed. Frames are not validated. */
  static Optional<PollingRequest> parse(byte[] body) {
    int end = lineEnd(body, 0);
    Matcher line = FIRST_LINE.matcher(new String(body, 0, end, UTF_8));
    if (!line.matches()) {
      return Optional.empty();
    }
    List<byte[]> frames = new ArrayList<>();
    while (end + 1 < body.length) {
      if (frames.size() == MAX_FRAMES) {
        return Optional.empty();
      }
      int start = end + 1;
      end = lineEnd(body, start);
      frames.add(Arrays.copyOfRange(body, start, end));
    }
    Command command = Command.valueOf(line.group(1).toUpperCase(Locale.ROOT));
    return Optional.of(
        new PollingRequest(
            command, Long.parseLong(line.group(2)), line.group(3), line.group(4), frames));
  }

  /** Returns the session's secret, if the start of a body contains it. */
  static Optional<String> findSecret(byte[] start) {
    Matcher line = FIRST_LINE.matcher(new String(start, 0, lineEnd(start, 0), UTF_8));
    return line.matches() ? Optional.of(line.group(3)) : Optional.empty();
  }

  private static int lineEnd(byte[] body, int start) {
    int end = start;
    while (end < body.length && body[end] != '\n') {
      end++;
    }
    return end;
  }
}
