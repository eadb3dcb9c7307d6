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
 * Millions of messages put straight into the store of a server that the tool started: what the
 * server would have written, without the years that it would have taken. One large room has every
 * tenth of them, or all where there are no small ones.
 *
 * @param messages in all rooms together
 * @param contentChars of each, where there are no texts
 * @param texts what they say in turn, each hundredth with its number behind it
 */
public record LongHistory(
    long largeRoom,
    List<Long> smallRooms,
    List<Long> authors,
    long messages,
    int contentChars,
    List<String> texts) {

  /** Every so many message is the large room's. */
  private static final int SHARE = 10;

  private static final int BATCH = 100_000;

  public LongHistory {
    smallRooms = List.copyOf(smallRooms);
    authors = List.copyOf(authors);
    texts = List.copyOf(texts);
  }

  /** How many messages the large room has; its last {@code seq}. */
  public long largeRoomMessages() {
    return (messages + share() - 1) / share();
  }

  private int share() {
    return smallRooms.isEmpty() ? 1 : SHARE;
  }

  /** The {@code message_id} at a {@code seq} of the large room. */
  public long messageId(long seq) {
    return 1 + (seq - 1) * share();
  }

  /**
   * Writes it, and leaves the table as one that has been there for long: vacuumed, counted and on
   * disk.
   *
   * @param written hears after each batch how many messages are there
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

  /** A unique key, as PostgreSQL writes it. */
  private record Key(String name, String definition) {}

  /** An index made at the end takes a fraction of the time of one that grows row by row. */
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

  /** Gives the first messages of the large room reactions, threads and edits. */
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
