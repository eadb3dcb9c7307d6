package io.kodama.bench.history;

import io.kodama.bench.target.TargetDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;

/**
 * Bulk-loads millions of messages directly into the database of a server that the tool started, in
 * the form that the server would have written.
 *
 * <p>One large room gets every tenth message, or all messages if there are no small rooms.
 *
 * @param messages the total number of messages in all rooms
 * @param contentChars the message length, used if {@code texts} is empty
 * @param texts the message contents, used in rotation; every hundredth message has its number
 *     appended
 */
public record SyntheticHistory(
    long largeRoom,
    List<Long> smallRooms,
    List<Long> authors,
    long messages,
    int contentChars,
    List<String> texts) {

  /** Every Nth message goes to the large room. */
  private static final int LARGE_ROOM_STRIDE = 10;

  private static final int BATCH_SIZE = 100_000;

  public SyntheticHistory {
    smallRooms = List.copyOf(smallRooms);
    authors = List.copyOf(authors);
    texts = List.copyOf(texts);
  }

  /** Returns the number of messages in the large room, which is also its last {@code seq}. */
  public long largeRoomMessages() {
    return (messages + largeRoomStride() - 1) / largeRoomStride();
  }

  private int largeRoomStride() {
    return smallRooms.isEmpty() ? 1 : LARGE_ROOM_STRIDE;
  }

  /** Returns the {@code message_id} at a {@code seq} of the large room. */
  public long messageId(long seq) {
    return 1 + (seq - 1) * largeRoomStride();
  }

  /**
   * Inserts the messages, then vacuums, analyzes and checkpoints so that the table is in a steady
   * state.
   *
   * @param onProgress called after each batch with the number of messages inserted so far
   */
  public void populate(TargetDatabase database, LongConsumer onProgress) {
    try (Connection connection = database.connect()) {
      DroppedConstraints constraints = DroppedConstraints.drop(connection);
      try (PreparedStatement insertTexts = connection.prepareStatement(loadSql("texts"))) {
        insertTexts.setArray(1, connection.createArrayOf("text", texts.toArray()));
        insertTexts.executeUpdate();
      }
      try (PreparedStatement insert = connection.prepareStatement(loadSql("fill"))) {
        insert.setLong(3, largeRoom);
        insert.setArray(4, connection.createArrayOf("bigint", smallRooms.toArray()));
        insert.setArray(5, connection.createArrayOf("bigint", authors.toArray()));
        insert.setLong(6, messages);
        insert.setInt(7, contentChars);
        insert.setLong(8, Math.max(1, texts.size()));
        insert.setInt(9, largeRoomStride());
        for (long from = 0; from < messages; from += BATCH_SIZE) {
          long last = Math.min(messages, from + BATCH_SIZE) - 1;
          insert.setLong(1, from);
          insert.setLong(2, last);
          insert.executeUpdate();
          onProgress.accept(last + 1);
        }
      }
      constraints.restore(connection);
      finish(connection);
    } catch (SQLException e) {
      throw new IllegalStateException("Failed to write the history: " + e.getMessage(), e);
    }
  }

  static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Adds reactions, threads and edits to the first messages of the large room. */
  public void addChanges(TargetDatabase database, long upToSeq) {
    try (Connection connection = database.connect()) {
      try (PreparedStatement react = connection.prepareStatement(loadSql("react"))) {
        react.setLong(1, largeRoom);
        react.setArray(2, connection.createArrayOf("bigint", authors.toArray()));
        react.setLong(3, upToSeq);
        react.executeUpdate();
      }
      execute(connection, "VACUUM (ANALYZE) message_changes, reactions, rooms");
      execute(connection, "CHECKPOINT");
    } catch (SQLException e) {
      throw new IllegalStateException("Failed to change the messages: " + e.getMessage(), e);
    }
  }

  private void finish(Connection connection) throws SQLException {
    List<Long> rooms = new ArrayList<>(smallRooms);
    rooms.add(largeRoom);
    try (PreparedStatement advance = connection.prepareStatement(loadSql("advance_rooms"))) {
      advance.setArray(1, connection.createArrayOf("bigint", rooms.toArray()));
      advance.executeUpdate();
    }
    execute(connection, "VACUUM (ANALYZE) messages, rooms");
    execute(connection, "CHECKPOINT");
  }

  static String loadSql(String name) {
    try (InputStream in =
        Objects.requireNonNull(SyntheticHistory.class.getResourceAsStream(name + ".sql"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
