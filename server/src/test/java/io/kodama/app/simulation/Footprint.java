package io.kodama.app.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.docs.DataGrowthPage;
import io.kodama.platform.runtime.FileTree;
import io.kodama.releases.DatabaseDump;
import io.kodama.schema.TableLifecycle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Measures everything that the manual does not list as growing. */
final class Footprint {

  /**
   * The current rows of these tables depend on network timing or expire slowly, so only overdue
   * ones count.
   */
  private static final Map<String, String> OVERDUE_ROWS =
      Map.of(
          "change_log",
          "change_log WHERE xid::text::bigint <= ALL (SELECT ids[1] FROM change_log WHERE topic = 'pruned')",
          "reports",
          "reports WHERE state = 'closed' AND state_changed_at < now() - interval '400 days'",
          "device_cursors",
          "device_cursors GROUP BY user_id, device_id HAVING max(updated_at) < now() - interval '400 days'",
          "usage_days",
          "usage_days WHERE day < current_date - 460",
          "usage_cursors",
          "usage_cursors WHERE room_id NOT IN (SELECT room_id FROM rooms)",
          "scheduled_messages",
          "scheduled_messages WHERE body IS NULL AND send_at < now() - interval '60 days'",
          "untold",
          "untold WHERE given_up_at < (SELECT max(given_up_at) - interval '31 days' FROM untold)",
          "link_images",
          "link_images JOIN rooms USING (room_id) WHERE seq <= expired_seq");

  private Footprint() {}

  /**
   * @param permanentFiles the number of uploads that must never be deleted
   */
  static Map<String, Long> of(SimulatedServer server, int permanentFiles)
      throws IOException, SQLException {
    Map<String, Long> sizes = new TreeMap<>();
    try (Connection database = server.connect()) {
      List<String> growing = TableLifecycle.tables(table -> table.expiry().is("grows"));
      for (String table : DatabaseDump.baseTables(database).keySet()) {
        if (!growing.contains(table)) {
          sizes.put(table, countRows(database, OVERDUE_ROWS.getOrDefault(table, table)));
        }
      }
      // A forgotten slot would keep the whole write-ahead log.
      sizes.put("replication slots", countRows(database, "pg_replication_slots"));
      for (String table : List.of("messages", "message_changes", "thread_followers", "files")) {
        sizes.put(
            table + " of deleted rooms",
            countRows(database, table + " WHERE room_id NOT IN (SELECT room_id FROM rooms)"));
      }
    }
    Path data = server.directory();
    assertThat(FileTree.list(data, "*"))
        .map(path -> path.getFileName().toString())
        .isSubsetOf(DataGrowthPage.names("Data growth"));
    for (String directory : List.of("files", "backups")) {
      sizes.put(
          "other files in " + directory, countFiles(data.resolve(directory)) - permanentFiles);
    }
    for (String directory : List.of("postgres", "search")) {
      sizes.put(
          "entries in " + directory, (long) FileTree.list(data.resolve(directory), "*").size());
    }
    return sizes;
  }

  private static long countRows(Connection database, String table) throws SQLException {
    return DatabaseDump.query(database, "SELECT FROM " + table).size();
  }

  private static long countFiles(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.filter(Files::isRegularFile).count();
    }
  }
}
