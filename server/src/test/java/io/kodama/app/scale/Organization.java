package io.kodama.app.scale;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.SharedRows;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.app.scale.CountingDatabase.Reads;
import io.kodama.platform.db.Sql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A server whose database is filled by the {@code organization.sql} of the core and of each
 * feature.
 */
final class Organization {

  /** A response, and what it read by table. */
  record Measurement(TestResponse response, Map<String, Reads> tables) {
    Reads total() {
      return tables.values().stream().reduce(Reads.NONE, Reads::plus);
    }

    int items() {
      return response.json().valueStream().filter(JsonNode::isArray).mapToInt(JsonNode::size).sum();
    }
  }

  private static final Path SCRIPT = Path.of("src/test/resources/db/organization.sql");

  /** Runs with triggers, so that the search index finds the messages. */
  private static final String INDEX_MESSAGES =
      "SET LOCAL session_replication_role = origin; UPDATE rooms SET last_seq = last_seq WHERE room_id = 1";

  /** Autovacuum analyzes a table only after this many rows have changed. */
  private static final int ANALYZE_THRESHOLD = 50;

  private final CountingDatabase database = new CountingDatabase();
  private final Map<String, String> variables = new HashMap<>();
  private final Map<String, ApiUser> callers = new HashMap<>();
  private final Map<String, Long> rows = new HashMap<>();

  Organization(int accounts) {
    ApiFixture api = new ApiFixture(database);
    ValidatingApiClient client =
        api.serveWith(options -> options.handlerThreads = CountingDatabase.handlerThreads());
    Map.of("me", api.admin(), "guest", api.createGuest())
        .forEach(
            (name, user) -> {
              callers.put(name, user.withClient(client));
              variables.put(name, user.id());
            });
    variables.put("n", String.valueOf(accounts));
    variables.put("earlier", hoursAgo(14));
    variables.put("recently", hoursAgo(1));
    load();
    variables.put(
        "invite",
        api.admin().post("/invites", Map.of("room_ids", new String[] {"1"})).text("code"));
    await().atMost(Duration.ofMinutes(5)).until(() -> isIndexed(api.admin()));
  }

  private static String hoursAgo(int hours) {
    return Instant.now().minus(Duration.ofHours(hours)).toString().substring(0, 19) + ".000Z";
  }

  /** Also loads the channels that search may preview, which a server does once. */
  private static boolean isIndexed(ApiUser user) {
    return !user.get("/search?q=last&preview=true").json().path("messages").isEmpty();
  }

  private void load() {
    try {
      StringBuilder script = new StringBuilder(Files.readString(SCRIPT));
      for (Path file : SharedRows.files("organization.sql")) {
        script.append(Files.readString(file));
      }
      execute(expand(script + INDEX_MESSAGES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    database
        .query(Sql.parse("SELECT tablename FROM pg_tables WHERE schemaname = 'public'"))
        .all(row -> row.getString(1))
        .forEach(
            table -> {
              long count =
                  database
                      .query(Sql.parse("SELECT count(*) FROM " + table))
                      .single(row -> row.getLong(1));
              rows.put(table, count);
              if (count > ANALYZE_THRESHOLD) {
                execute("VACUUM ANALYZE " + table);
              }
            });
  }

  private void execute(String sql) {
    database.autocommit(
        "load the organization",
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }

  private String expand(String text) {
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      text = text.replaceAll("\\$" + variable.getKey() + "\\b", variable.getValue());
    }
    return text;
  }

  /** Returns the first column of a query. */
  List<String> select(String query) {
    return database.query(Sql.parse(expand(query))).all(row -> row.getString(1));
  }

  long countRows(String table) {
    return rows.getOrDefault(table, 0L);
  }

  /**
   * @param caller {@code me} or {@code guest}
   */
  Measurement get(String caller, String target) {
    TestResponse response = callers.get(caller).get(expand(target));
    return new Measurement(response, database.takeReads());
  }
}
