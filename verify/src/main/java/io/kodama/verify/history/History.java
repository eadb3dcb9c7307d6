package io.kodama.verify.history;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The server's final history: the rows of each room, as its pages returned them. Immutable once
 * created.
 */
public final class History {

  private static final MessageRow[] NO_ROWS = new MessageRow[0];

  private final Map<Integer, List<MessageRow>> rooms;
  private final MessageRow[] byMessage;
  private final int[] roomByMessage;

  private History(Map<Integer, List<MessageRow>> rooms) {
    this.rooms = rooms;
    long maxNumber =
        rooms.values().stream().flatMap(List::stream).mapToLong(MessageRow::n).max().orElse(-1);
    byMessage = maxNumber < 0 ? NO_ROWS : new MessageRow[Math.toIntExact(maxNumber + 1)];
    roomByMessage = new int[byMessage.length];
    Arrays.fill(roomByMessage, -1);
    rooms.forEach((room, rows) -> rows.forEach(row -> index(room, row)));
  }

  private void index(int room, MessageRow row) {
    if (row.n() >= 0 && byMessage[(int) row.n()] == null) {
      byMessage[(int) row.n()] = row;
      roomByMessage[(int) row.n()] = room;
    }
  }

  public static History of(Map<Integer, List<MessageRow>> rooms) {
    return new History(new TreeMap<>(rooms));
  }

  /** Reads the history from a file of consecutive pages. */
  public static History read(Path file) {
    Map<Integer, List<MessageRow>> rooms = new TreeMap<>();
    EventCodec.read(
        file,
        (event, line) -> {
          if (event instanceof Event.Page page) {
            rooms.computeIfAbsent(page.room(), any -> new ArrayList<>()).addAll(page.rows());
          }
        });
    return new History(rooms);
  }

  public Map<Integer, List<MessageRow>> rooms() {
    return rooms;
  }

  public long messageCount() {
    return rooms.values().stream().mapToLong(List::size).sum();
  }

  /** Returns the newest {@code seq} of a room, or 0 if it has no messages. */
  public long lastSeq(int room) {
    List<MessageRow> rows = rooms.getOrDefault(room, List.of());
    return rows.isEmpty() ? 0 : rows.getLast().seq();
  }

  /**
   * Returns the row at a sequence number, or null if there is none or the room has a gap before it.
   */
  public @Nullable MessageRow at(int room, long seq) {
    List<MessageRow> rows = rooms.getOrDefault(room, List.of());
    return seq >= 1 && seq <= rows.size() && rows.get((int) seq - 1).seq() == seq
        ? rows.get((int) seq - 1)
        : null;
  }

  /** Returns the first row of a message, or null if it is not in the history. */
  public @Nullable MessageRow of(long message) {
    return message >= 0 && message < byMessage.length ? byMessage[(int) message] : null;
  }

  /** Returns the room in which {@link #of} found the message, or -1. */
  public int roomOf(long message) {
    return message >= 0 && message < byMessage.length ? roomByMessage[(int) message] : -1;
  }
}
