package io.kodama.platform.db;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.ChangeSignal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the entries of some topics in {@code change_log}. Its position is a PostgreSQL snapshot,
 * so neither a clock nor a late commit can hide an entry. Not thread-safe; blocks.
 */
public final class ChangeLogReader {

  private static final Sql READ = Sql.of("read_change_entries");

  /** Bounds the memory of a reader that has fallen behind. More entries are a reset. */
  private static final int MAX_ENTRIES = 250_000;

  /** One change. The topic defines which of the other components are used. */
  public record Entry(String topic, long userId, long roomId, long value) {
    public UserId user() {
      return new UserId(userId);
    }

    public RoomId room() {
      return new RoomId(roomId);
    }
  }

  /**
   * The changes since the previous read.
   *
   * @param entries not in commit order, so consumers load the current state
   * @param isReset whether entries may be missing: on the first read, after a failover, crash or
   *     restore, and if the reader is too far behind
   */
  public record Batch(List<Entry> entries, boolean isReset) {
    public Stream<Entry> of(String topic) {
      return entries.stream().filter(entry -> entry.topic().equals(topic));
    }
  }

  private record Result(String position, Batch batch) {}

  private final Database database;
  private final List<String> topics;
  private @Nullable String position;

  public ChangeLogReader(Database database, List<String> topics) {
    this.database = database;
    this.topics = topics;
  }

  /** Creates a signal that follows the commits of these topics. */
  public ChangeSignal changes() {
    return ChangeSignal.anyOf(topics.stream().map(database.commitMonitor()::changes).toList());
  }

  /** Passes the new changes to a consumer. If it throws, the next read includes them again. */
  public void read(Consumer<Batch> consumer) {
    Result result =
        database
            .query(READ)
            .set("position", position)
            .setTexts("topics", topics, topic -> topic)
            .set("limit", MAX_ENTRIES)
            .single(ChangeLogReader::readResult);
    consumer.accept(result.batch());
    position = result.position();
  }

  /** Ignores all changes so far. */
  public void skip() {
    read(_ -> {});
  }

  /** Returns the {@code pg_snapshot} of the last completed read, or null if there was none. */
  public @Nullable String snapshot() {
    return position == null ? null : position.split("/", -1)[1];
  }

  private static Result readResult(ResultSet rows) throws SQLException {
    String next = rows.getString("next_position");
    boolean isReset = rows.getBoolean("is_reset");
    List<Entry> entries = new ArrayList<>();
    while (rows.next()) {
      if (rows.getBoolean("is_reset")) {
        return new Result(next, new Batch(List.of(), true));
      }
      String topic = rows.getString("topic");
      for (Long[] entry : (Long[][]) rows.getArray("entries").getArray()) {
        entries.add(new Entry(topic, entry[0], entry[1], entry[2]));
      }
    }
    return new Result(next, new Batch(entries, isReset));
  }
}
