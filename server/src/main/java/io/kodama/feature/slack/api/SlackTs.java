package io.kodama.feature.slack.api;

import io.kodama.model.Message;
import io.kodama.platform.ids.IdGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Slack's {@code ts}, which is both a time and the ID of a message in its room. For a message, it
 * is the second of the commit followed by the last six digits of {@code seq}, so it is not stored.
 *
 * <p>It is unique unless a room has two messages of the same second whose {@code seq} differ by a
 * multiple of a million. It sorts like {@code seq}, except in the second in which the six digits
 * wrap, and for imported or long-delayed messages.
 *
 * @param fraction the six digits after the point
 */
public record SlackTs(long seconds, int fraction) implements Comparable<SlackTs> {
  static final int MODULUS = 1_000_000;

  private static final Pattern FORMAT = Pattern.compile("(\\d{1,14})(?:\\.(\\d{1,20}))?");

  /** A message that was stored later than this after it was sent is treated as imported. */
  private static final Duration MAX_COMMIT_DELAY = Duration.ofMinutes(1);

  public static SlackTs of(Message message) {
    // Timestamps come from many threads and nodes, whereas one worker generates the IDs in order.
    Instant committed = IdGenerator.timeOf(message.messageId().value());
    boolean live =
        Duration.between(message.timestamp(), committed).abs().compareTo(MAX_COMMIT_DELAY) <= 0;
    Instant time = live ? committed : message.timestamp();
    return new SlackTs(Math.max(0, time.getEpochSecond()), (int) (message.seq() % MODULUS));
  }

  /** Parses a {@code ts} or any Unix time in seconds. */
  public static Optional<SlackTs> parse(String text) {
    Matcher parts = FORMAT.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String fraction = Objects.requireNonNullElse(parts.group(2), "") + "000000";
    return Optional.of(
        new SlackTs(Long.parseLong(parts.group(1)), Integer.parseInt(fraction, 0, 6, 10)));
  }

  /** Reads the fraction as microseconds. For a message, only the second is accurate. */
  public Instant toInstant() {
    return Instant.ofEpochSecond(seconds, fraction * 1_000L);
  }

  @Override
  public int compareTo(SlackTs other) {
    return toInstant().compareTo(other.toInstant());
  }

  @Override
  public String toString() {
    return seconds + "." + Integer.toString(MODULUS + fraction).substring(1);
  }
}
