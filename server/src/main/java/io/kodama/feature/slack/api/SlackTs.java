package io.kodama.feature.slack.api;

import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.platform.ids.IdGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Slack's {@code ts}, which is both a time and the ID of a message in its room. For a message, it
 * is the second of the commit followed by the last six digits of {@code seq} plus an offset, so it
 * is not stored. The offset differs between rooms, because some bots deduplicate by {@code ts}
 * alone. It is 0 before the {@link TsCutover}.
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

  /**
   * Returns a room's offset. It is below half the range, so the fraction cannot wrap in the first
   * 500,000 messages. Never change it.
   */
  static int offsetOf(RoomId room) {
    long hash = (room.value() ^ (room.value() >>> 30)) * 0xbf58476d1ce4e5b9L; // SplitMix64
    hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    return Math.floorMod(hash ^ (hash >>> 31), MODULUS / 2);
  }

  static SlackTs of(Message message, Instant cutover) {
    // Timestamps come from many threads and nodes, whereas one worker generates the IDs in order.
    Instant committed = IdGenerator.timeOf(message.messageId().value());
    boolean live =
        Duration.between(message.timestamp(), committed).abs().compareTo(MAX_COMMIT_DELAY) <= 0;
    Instant time = live ? committed : message.timestamp();
    int offset = committed.isAfter(cutover) ? offsetOf(message.roomId()) : 0;
    return new SlackTs(
        Math.max(0, time.getEpochSecond()), (int) ((message.seq() + offset) % MODULUS));
  }

  /**
   * Returns the {@code thread_ts} for an assistant's greeting, which stands for the direct room
   * itself. It precedes the room's messages.
   */
  public static String ofGreeting(Room room) {
    return new SlackTs(
            room.createdAt().minus(MAX_COMMIT_DELAY).getEpochSecond(), offsetOf(room.roomId()))
        .toString();
  }

  public static boolean isGreeting(Room room, String ts) {
    return room.type() == RoomType.DIRECT && ts.equals(ofGreeting(room));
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
