package io.kodama.bench.history;

import io.kodama.bench.target.Database;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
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
public record LongHistory(
    long largeRoom,
    List<Long> smallRooms,
    List<Long> authors,
    long messages,
    int contentChars,
    List<String> texts) {

  /** Every Nth message goes to the large room. */
  private static final int SHARE = 10;

  private static final int BATCH = 100_000;

  public LongHistory {
    smallRooms = List.copyOf(smallRooms);
    authors = List.copyOf(authors);
    texts = List.copyOf(texts);
  }

  /** Returns the number of messages in the large room, which is also its last {@code seq}. */
  public long largeRoomMessages() {
    return (messages + share() - 1) / share();
  }

  private int share() {
    return smallRooms.isEmpty() ? 1 : SHARE;
  }

  /** Returns the {@code message_id} at a {@code seq} of the large room. */
  public long messageId(long seq) {
    return 1 + (seq - 1) * share();
  }

  /**
   * Inserts the messages, then vacuums, analyzes and checkpoints so that the table is in a steady
   * state.
   *
   * @param written called after each batch with the number of messages inserted so far
   */
  public void fill(Database database, LongConsumer written) {
    try (Connection connection = database.connect()) {
      List<Key> keys = dropKeys(connection);
      try (PreparedStatement say = connection.prepareStatement(sql("texts"))) {
        say.setArray(1, connection.createArrayOf("text", texts.toArray()));
        say.executeUpdate();
      }
      try (PreparedStatement insert = connection.prepareStatement(sql("fill"))) {
        insert.setLong(3, largeRoom);
        insert.setArray(4, connection.createArrayOf("bigint", smallRooms.toArray()));
        insert.setArray(5, connection.createArrayOf("bigint", authors.toArray()));
        insert.setLong(6, messages);
        insert.setInt(7, contentChars);
        insert.setLong(8, Math.max(1, texts.size()));
        insert.setInt(9, share());
        for (long from = 0; from < messages; from += BATCH) {
          long last = Math.min(messages, from + BATCH) - 1;
          insert.setLong(1, from);
          insert.setLong(2, last);
          insert.executeUpdate();
          written.accept(last + 1);
        }
      }
      for (Key key : keys) {
        execute(
            connection,
            "ALTER TABLE messages ADD CONSTRAINT " + key.name() + " " + key.definition());
      }
      finish(connection);
    } catch (SQLException e) {
      throw new IllegalStateException("the history could not be written: " + e.getMessage(), e);
    }
  }

  /** A unique constraint, with its definition as reported by PostgreSQL. */
  private record Key(String name, String definition) {}

  /**
   * Drops the unique constraints: rebuilding an index is much faster than updating it row by row.
   */
  private static List<Key> dropKeys(Connection connection) throws SQLException {
    List<Key> keys = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql("unique_keys"))) {
      while (rows.next()) {
        keys.add(new Key(rows.getString(1), rows.getString(2)));
      }
    }
    for (Key key : keys) {
      execute(connection, "ALTER TABLE messages DROP CONSTRAINT " + key.name());
    }
    execute(connection, "SET maintenance_work_mem = '512MB'");
    return keys;
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Adds reactions, threads and edits to the first messages of the large room. */
  public void change(Database database, long upToSeq) {
    try (Connection connection = database.connect()) {
      try (PreparedStatement react = connection.prepareStatement(sql("react"))) {
        react.setLong(1, largeRoom);
        react.setArray(2, connection.createArrayOf("bigint", authors.toArray()));
        react.setLong(3, upToSeq);
        react.executeUpdate();
      }
      execute(connection, "VACUUM (ANALYZE) message_changes, reactions, rooms");
      execute(connection, "CHECKPOINT");
    } catch (SQLException e) {
      throw new IllegalStateException("the messages could not be changed: " + e.getMessage(), e);
    }
  }

  private void finish(Connection connection) throws SQLException {
    List<Long> rooms = new ArrayList<>(smallRooms);
    rooms.add(largeRoom);
    try (PreparedStatement advance = connection.prepareStatement(sql("advance_rooms"))) {
      advance.setArray(1, connection.createArrayOf("bigint", rooms.toArray()));
      advance.executeUpdate();
    }
    execute(connection, "VACUUM (ANALYZE) messages, rooms");
    execute(connection, "CHECKPOINT");
  }

  private static String sql(String name) {
    try (InputStream in =
        Objects.requireNonNull(LongHistory.class.getResourceAsStream(name + ".sql"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
