package io.kodama.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.app.Server;
import io.kodama.app.SettingsCatalog;
import io.kodama.app.TestServers;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.embedded.RunningPostgres;
import io.kodama.releases.ExternalServices;
import io.kodama.releases.PlainApiClient;
import io.kodama.releases.Release;
import io.kodama.testing.TestSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stores marked data on a whole server, deletes it in each possible way, and searches all tables,
 * files and the search index.
 */
@Tag("system")
class ErasureIT {

  /** Only a cluster or Cassandra fills these tables. */
  private static final List<String> CLUSTER_TABLES =
      List.of("job_leases", "queued_forwards", "bot_socket_calls", "remote_authors");

  @TempDir private Path folder;

  @AutoClose
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AutoClose private ExternalServices services;
  private final AtomicLong skippedSeconds = new AtomicLong();
  private Server server;
  private Catalog catalog;
  private MarkerSearch search;
  private ScenarioUser admin;

  @BeforeEach
  void start(@TempDir Path settingsFolder) throws Exception {
    services = new ExternalServices();
    Map<String, String> settings = services.settings(Release.latest());
    settings.putAll(
        Map.of(
            "files.removed-ttl", "0s", "api-key", MarkerScenario.API_KEY, "auth.access-ttl", "1d"));
    // Identity providers can be declared in a file, but not as flags.
    Path file = settingsFolder.resolve("kodama.yaml");
    new ObjectMapper().writeValue(file.toFile(), settings);
    Map<String, String> flags =
        TestSettings.with(
            Map.of(
                "data.dir",
                TestServers.initDataDirectory(folder).toString(),
                "http.host",
                "127.0.0.1",
                "http.port",
                "0"));
    server =
        TestServers.start(
            SettingsCatalog.sources().file(file).flags(flags).load(),
            () -> Instant.now().plusSeconds(skippedSeconds.get()));
    RunningPostgres postgres = RunningPostgres.find(folder).orElseThrow();
    catalog =
        new Catalog(
            new ChatDatabase(
                new DbConfig(
                    postgres.jdbcUrl(),
                    postgres.user(),
                    postgres.password(),
                    2,
                    Duration.ofMinutes(1))));
    search = new MarkerSearch(catalog, folder);
    admin = ScenarioUser.register(new PlainApiClient(http, URI.create(server.url())), "root");
    admin.call(
        "PATCH /admin/settings",
        "{'link_previews':true,'registration':'open','invites':'members','emoji':'members','file_quota':1000000000}");
    ScenarioUser bystander = ScenarioUser.register(admin.api(), "bystander");
    String room = admin.createRoom(bystander);
    bystander.post(
        room, "'content':'unrelated','file_ids':['%s']", bystander.uploadFile(room, "unrelated"));
  }

  @AfterEach
  void stop() {
    catalog.database().close();
    server.close();
  }

  @Test
  void shouldLeaveNothingOfDeletedUsers() throws Exception {
    String marker = "zqxerasedk";
    recordInserts();
    MarkerScenario scenario = scenario(marker, marker);
    scenario.sendMessages();
    scenario.leaveUnsentContent();
    scenario.reportFirstMessage();
    scenario.useAccount();
    List<String> accounts =
        catalog.values("SELECT user_id FROM users u WHERE u::text LIKE '%" + marker + "%'");
    assertThat(accounts)
        .as("a user, a bot, a webhook, and accounts from the API, SCIM, LDAP and an import")
        .hasSize(7);
    assertEveryTableIsUsed(accounts);
    awaitStored(marker);
    ArchiveCheck archives = new ArchiveCheck(admin, search, marker);
    archives.assertPersonalArchive(scenario.user().id());
    for (String id :
        catalog.values("SELECT user_id FROM scim_users UNION SELECT user_id FROM ldap_users")) {
      archives.assertPersonalArchive(id);
    }

    accounts.forEach(id -> admin.call("DELETE /admin/users/" + id + "?messages=delete"));

    assertThat(tablesWith(accounts))
        .as("tables that still have the users' IDs")
        .doesNotContainAnyElementsOf(
            TableLifecycle.tables(table -> table.erasure().is("none", "deleted")))
        .doesNotContain("message_changes", "reactions", "files");
    assertThat(search.inTables(marker)).as("tables with the marker").isEmpty();
    scenario.importAccount();
    catalog.execute("DELETE FROM import_runs; UPDATE user_erasures SET due_at = now()");
    awaitGone(marker);
    assertThat(catalog.rows("SELECT FROM user_erasures")).isEmpty();
  }

  @Test
  void shouldLeaveNothingOfDeletedMessagesDeletedRoomsAndExpiredMessages() throws Exception {
    MarkerScenario deleted = scenario("ann", "zqxdeletedk");
    List<String> messages = deleted.sendMessages();
    MarkerScenario closed = scenario("bob", "jwvclosedk");
    closed.sendMessages();
    closed.leaveUnsentContent();
    MarkerScenario expired = scenario("cat", "xkqexpiredk");
    expired.sendMessages();
    expired.reportFirstMessage();
    awaitStored(deleted.marker(), closed.marker(), expired.marker());

    messages.forEach(path -> deleted.user().call("DELETE " + path));
    admin.call("DELETE /rooms/" + closed.room());
    catalog.execute(
        "UPDATE messages SET accepted_at = now() - interval '2 days' WHERE room_id = "
            + expired.room());
    catalog.execute(
        "UPDATE note_versions SET edited_at = now() - interval '2 days' WHERE room_id = "
            + expired.room());
    admin.call("PUT /rooms/" + expired.room() + "/retention", "{'retention_days':1}");

    awaitGone(deleted.marker(), closed.marker(), expired.marker());
    assertThat(tablesWith(List.of(expired.room(), closed.room())))
        .doesNotContainAnyElementsOf(
            TableLifecycle.tables(table -> table.retention().is("deleted")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"user", "room"})
  void shouldKeepEveryPreservedTextUntilTheHoldsAreReleased(String scope) throws Exception {
    String marker = "zqxheldk";
    MarkerScenario scenario = scenario(marker, marker);
    scenario.sendMessages();
    scenario.leaveUnsentContent();
    scenario.reportFirstMessage();
    scenario.useAccount();
    scenario.rewriteTexts();
    await().until(() -> search.inTables(marker).contains("document_texts"));
    List<String> accounts =
        catalog.values("SELECT user_id FROM users u WHERE u::text LIKE '%" + marker + "%'");
    List<String> holds =
        placeHolds(
            scope, scope.equals("user") ? accounts : catalog.values("SELECT room_id FROM rooms"));
    String[] outOfScope = scope.equals("user") ? new String[0] : new String[] {"profiles"};
    List<String> drafts = search.words(marker, "drafts", "true");
    ArchiveCheck archives = new ArchiveCheck(admin, search, marker);
    archives.recordPreservedWords();
    archives.assertHeld(holds, outOfScope);

    scenario.rewriteTexts();
    scenario.leaveUnsentContent();
    archives.recordPreservedWords();
    scenario.user().call("DELETE " + scenario.firstScheduledMessage());
    if (scope.equals("user")) {
      accounts.forEach(id -> admin.call("DELETE /admin/users/" + id + "?messages=delete"));
    }
    admin.call("DELETE /rooms/" + scenario.room());
    accounts.forEach(id -> admin.call("DELETE /admin/users/" + id + "?messages=delete"));
    catalog.execute("UPDATE user_erasures SET due_at = now()");
    run("user-erasure", "database-cleanup", "data-expiry", "upload-expiry", "file-cleanup");

    assertThat(archives.assertHeld(holds, outOfScope)).doesNotContain(drafts);
    assertThat(search.inTables(marker)).contains("held_files").doesNotContain("document_texts");
    holds.forEach(hold -> admin.call("DELETE " + hold));
    // The audit log keeps the names and topics of rooms.
    catalog.execute("DELETE FROM audit_log WHERE target = '" + scenario.room() + "'");
    awaitGone(marker);
  }

  private List<String> placeHolds(String scope, List<String> ids) {
    return ids.stream()
        .map(id -> admin.call("POST /admin/holds", "{'%s_id':'%s','reason':'Case'}", scope, id))
        .map(hold -> "/admin/holds/" + hold.text("hold_id"))
        .toList();
  }

  private MarkerScenario scenario(String username, String marker) {
    ScenarioUser user = ScenarioUser.register(admin.api(), username);
    return new MarkerScenario(admin, user, admin.createRoom(user), marker, services, catalog);
  }

  /** The rows of queues exist only for a moment. */
  private void recordInserts() {
    catalog.execute(
        """
        CREATE SCHEMA test;
        CREATE TABLE test.inserts (name text);
        CREATE FUNCTION test.record() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN INSERT INTO test.inserts VALUES (TG_TABLE_NAME); RETURN NULL; END'\
        """);
    for (String table : TableLifecycle.tables(each -> each.erasure().is("expires"))) {
      catalog.execute(
          "CREATE TRIGGER recorded AFTER INSERT ON %s FOR EACH ROW EXECUTE FUNCTION test.record()"
              .formatted(table));
    }
  }

  /**
   * A table that is erased by user ID needs a row of one of the accounts, and any other table some
   * row. The tests of legal holds cover what those keep.
   */
  private void assertEveryTableIsUsed(List<String> accounts) {
    run("storage-usage");
    await().until(() -> !catalog.rows("SELECT FROM file_texts").isEmpty());
    Set<String> used = new HashSet<>(CLUSTER_TABLES);
    used.add("user_erasures");
    used.addAll(
        TableLifecycle.tables(table -> table.erasure().is("kept") && table.hold().is("preserved")));
    used.addAll(catalog.values("SELECT name FROM test.inserts"));
    used.addAll(tablesWith(accounts));
    List<String> byUser =
        catalog.columns().stream()
            .filter(column -> column.name().equals("user_id"))
            .map(Catalog.Column::table)
            .toList();
    search.inTables("").stream().filter(table -> !byUser.contains(table)).forEach(used::add);
    assertThat(
            TableLifecycle.tables(
                table -> !table.erasure().is("none") && !used.contains(table.table())))
        .as("tables with user data that no MarkerStep fills")
        .isEmpty();
  }

  private List<String> tablesWith(List<String> ids) {
    return ids.stream().flatMap(id -> search.inTables(id).stream()).distinct().toList();
  }

  private void awaitStored(String... markers) {
    commitIndexUntil(
        () -> {
          for (String marker : markers) {
            assertThat(search.inIndex(marker)).isNotEmpty();
            assertThat(search.inFiles(marker)).anyMatch(file -> file.startsWith("files"));
            assertThat(search.inTables(marker)).contains("messages", "uploads", "document_texts");
          }
        });
  }

  private void awaitGone(String... markers) throws IOException {
    commitIndexUntil(
        () -> {
          run(
              "user-erasure",
              "message-retention",
              "database-cleanup",
              "upload-expiry",
              "file-cleanup");
          for (String marker : markers) {
            assertThat(search.inTables(marker)).as("tables with " + marker).isEmpty();
            assertThat(search.inIndex(marker)).as("terms with " + marker).isEmpty();
            assertThat(search.inFiles(marker)).as("files with " + marker).isEmpty();
          }
        });
    assertThat(search.inIndex("unrelat")).isNotEmpty();
    assertThat(search.inFiles("unrelated")).anyMatch(file -> file.startsWith("files"));
  }

  /**
   * Skips one commit interval for each attempt. A search keeps the indexer running on a busy
   * machine, and opens the files that it must release.
   */
  private void commitIndexUntil(ThrowingRunnable assertion) {
    admin.call("GET /search?q=unrelated");
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptionsMatching(
            e -> e instanceof IOException || e instanceof UncheckedIOException)
        .untilAsserted(
            () -> {
              skippedSeconds.addAndGet(61);
              run("search-indexing");
              assertion.run();
            });
  }

  private void run(String... jobs) {
    for (String job : jobs) {
      assertThat(TestServers.jobs(server).find(job).orElseThrow().runNow().failure())
          .as(job)
          .isNull();
    }
  }
}
