package io.kodama.feature.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.mail.MailTransport;
import java.nio.file.Path;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which notifications several processes queue in one database. */
@Tag("system")
class HealthIncidentsIT {
  private static final String LOW = "The disk is nearly full";
  private static final String FULL = "The disk is full, so messages are rejected";

  @AutoClose
  private final ChatDatabase database = new ChatDatabase(TestPostgres.databaseWithSchema());

  @TempDir private Path folder;
  private final List<String> directEmails = new ArrayList<>();
  private Instant now = Instant.parse("2026-05-01T12:00:00Z");

  private final class Node {
    private final HealthMonitor monitor;
    private final IncidentTracker incidents;
    private HealthProblem problem;

    Node(String name, HealthProblem problem) {
      this.problem = problem;
      FullDiskMarker marker = new FullDiskMarker(folder, name);
      MailTransport transport =
          email -> {
            directEmails.add(email.subject());
            return new MailTransport.Outcome.Accepted();
          };
      monitor = new HealthMonitor(name, database, () -> now);
      incidents =
          new IncidentTracker(
              marker,
              () -> Optional.of(new HealthMailer(transport, "https://chat.example", marker)));
    }

    void check() {
      monitor.run(
          Map.of(
              HealthCheck.DISK,
              (_, _) -> Optional.ofNullable(problem).map(found -> new Symptom(found, ""))),
          incidents);
    }
  }

  @BeforeEach
  void addAdministrator() {
    execute(
        "INSERT INTO users (user_id, username, username_key, display_name, display_key, is_admin, email, created_at) VALUES (1, 'a', 'a', 'a', 'a', true, 'a@chat.example', now())");
  }

  @Test
  void shouldReportOnceAcrossNodesRestartsAndFlapping() {
    Node first = new Node("first", HealthProblem.DISK_LOW);
    Node second = new Node("second", HealthProblem.DISK_LOW);
    runMinutes(2, first, second);
    assertThat(first.monitor.all()).extracting(Finding::node).containsExactly("first", "second");

    first.problem = null;
    for (int i = 0; i < 3; i++) {
      runMinutes(4, first, new Node("second", null));
      runMinutes(7, first, new Node("second", HealthProblem.DISK_LOW));
    }
    assertThat(queued(false)).containsExactly("Problem: " + LOW);

    runMinutes(30, first, new Node("replacement", null));
    assertThat(queued(false))
        .containsExactly("Problem: " + LOW, "Resolved: " + LOW)
        .isEqualTo(queued(true));
  }

  @Test
  void shouldIgnoreBriefProblemAndReportEscalation() {
    runMinutes(1, new Node("node", HealthProblem.DISK_LOW));
    runMinutes(1, new Node("node", null));
    assertThat(queued(false)).isEmpty();

    runMinutes(7, new Node("node", HealthProblem.DISK_LOW));
    runMinutes(7, new Node("node", HealthProblem.DISK_FULL));
    runMinutes(7, new Node("node", HealthProblem.DISK_LOW));
    assertThat(queued(false))
        .containsExactly("Problem: " + LOW, "Problem: " + FULL, "Resolved: " + FULL);
  }

  @Test
  void shouldEmailWhileDatabaseIsUnwritableAndCatchUpAfterRestart() {
    execute(
        """
        CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
        CREATE TRIGGER fail BEFORE INSERT ON health_findings EXECUTE FUNCTION fail()
        """);
    Node node = new Node("node", HealthProblem.DISK_FULL);
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(node::check)
          .isInstanceOfSatisfying(
              StoreUnavailableException.class, e -> assertThat(e.isDiskFull()).isTrue());
    }
    execute("DROP FUNCTION fail CASCADE");

    runMinutes(15, new Node("node", null));

    assertThat(directEmails).containsExactly("Problem: " + FULL);
    assertThat(queued(true)).containsExactly("Resolved: " + FULL);
    assertThat(queued(false)).containsExactly("Problem: " + FULL, "Resolved: " + FULL);
    assertThat(folder).isEmptyDirectory();
  }

  private void runMinutes(int minutes, Node... nodes) {
    for (int i = 0; i < minutes; i++) {
      now = now.plusSeconds(60);
      Stream.of(nodes)
          .map(node -> CompletableFuture.runAsync(node::check, Thread::startVirtualThread))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private List<String> queued(boolean email) {
    return database
        .query(
            Sql.parse(
                "SELECT subject FROM health_notifications WHERE is_email = :email ORDER BY notification_id"))
        .set("email", email)
        .all(row -> row.getString(1));
  }

  private void execute(String sql) {
    database.autocommit(
        "set up",
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }
}
