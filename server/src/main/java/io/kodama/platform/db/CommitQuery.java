package io.kodama.platform.db;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The query of {@link CommitMonitor}. Each result is also a sample for {@link DatabaseClock}. */
record CommitQuery(Database database) implements CommitMonitor.Source {

  private static final Sql POLL_CHANGES = Sql.of("poll_changes");

  @Override
  public CommitMonitor.Observation observe(@Nullable String position, List<String> tables) {
    String checks =
        tables.stream()
            .map(", EXISTS (SELECT FROM %1$s) AS %1$s"::formatted)
            .collect(Collectors.joining());
    Sql sql =
        new Sql(
            POLL_CHANGES.name(),
            "SELECT *%s FROM (%s) c".formatted(checks, POLL_CHANGES.text()),
            POLL_CHANGES.indexes());
    long requestedNanos = System.nanoTime();
    Query.RowMapper<CommitMonitor.Observation> mapper =
        row -> {
          database.clock().adjust(requestedNanos, SqlValues.instant(row, "time"));
          Set<String> empty = new HashSet<>();
          for (String table : tables) {
            if (!row.getBoolean(table)) {
              empty.add(table);
            }
          }
          return new CommitMonitor.Observation(
              row.getString("next_position"),
              row.getBoolean("is_reset"),
              Set.of((String[]) row.getArray("topics").getArray()),
              empty);
        };
    return database.poll(
        sql.name(), connection -> sql.on(connection).set("position", position).single(mapper));
  }
}
