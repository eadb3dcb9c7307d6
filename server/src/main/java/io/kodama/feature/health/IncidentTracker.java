package io.kodama.feature.health;

import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the findings of all processes into one notification when a problem begins and one when it
 * ends. An incident changes in the transaction that queues its notifications. Not thread-safe.
 */
final class IncidentTracker {

  /** A problem that returns within this time continues its incident. */
  static final Duration RECOVERY_TIME = Duration.ofMinutes(5);

  private static final Sql TRY_LOCK = Sql.of("try_lock_incidents");
  private static final Sql LIST = Sql.of("list_incidents");
  private static final Sql PUT = Sql.of("put_incident");
  private static final Sql DELETE = Sql.of("delete_incident");
  private static final Sql LIST_ADMINISTRATORS = Sql.of("list_administrators");

  private record Incident(HealthProblem problem, @Nullable Instant absentSince) {}

  private record Administrator(UserId id, @Nullable String address, String language) {}

  private final FullDiskMarker fullDisk;
  private final Supplier<Optional<HealthMailer>> mailer;

  /** Kept for the time when a full disk has stopped the database. */
  private List<Administrator> administrators = List.of();

  IncidentTracker(FullDiskMarker fullDisk, Supplier<Optional<HealthMailer>> mailer) {
    this.fullDisk = fullDisk;
    this.mailer = mailer;
  }

  /**
   * Sends the email about a full disk without the database. {@link #update} does the rest later.
   */
  void reportFullDisk(Finding finding) {
    if (!administrators.isEmpty()) {
      fullDisk.set(finding);
    }
    for (Administrator admin : administrators) {
      String address = admin.address();
      if (address != null) {
        mailer
            .get()
            .ifPresent(
                smtp ->
                    smtp.send(admin.id(), address, HealthNotice.began(finding, admin.language())));
      }
    }
  }

  /** Call this before any write, which may fail on a full disk. */
  void loadAdministrators(Connection connection) throws SQLException {
    administrators =
        LIST_ADMINISTRATORS
            .on(connection)
            .all(
                row ->
                    new Administrator(
                        new UserId(row.getLong(1)), row.getString(2), row.getString(3)));
  }

  /** Opens and closes incidents, unless another process is doing so or no administrator exists. */
  void update(Connection connection, Instant now) throws SQLException {
    if (administrators.isEmpty() || !TRY_LOCK.on(connection).single(row -> row.getBoolean(1))) {
      return;
    }
    List<Finding> findings = FindingStore.list(connection);
    List<Incident> incidents =
        new ArrayList<>(
            LIST.on(connection)
                .setTexts("known", List.of(HealthProblem.values()), HealthProblem::name)
                .all(
                    row ->
                        new Incident(
                            HealthProblem.valueOf(row.getString(1)),
                            SqlValues.instantOrNull(row, 2))));
    for (Finding finding : Stream.concat(fullDisk.get().stream(), findings.stream()).toList()) {
      HealthProblem problem = finding.problem();
      if (!now.isBefore(finding.since().plus(problem.notificationDelay()))
          && incidents.stream().noneMatch(open -> explains(open.problem(), problem))) {
        if (problem == HealthProblem.DISK_FULL) {
          fullDisk.set(finding);
        }
        incidents.add(new Incident(problem, null));
        put(connection, problem, null);
        enqueue(connection, language -> HealthNotice.began(finding, language), now);
      }
    }
    for (Incident incident : incidents) {
      boolean present =
          findings.stream().anyMatch(found -> found.problem().covers(incident.problem()));
      closeIfRecovered(connection, incident, present, now);
    }
  }

  /** A full disk also stops background jobs and search indexing. */
  private static boolean explains(HealthProblem reported, HealthProblem found) {
    return reported.covers(found)
        || (reported == HealthProblem.DISK_FULL
            && (found.check() == HealthCheck.JOBS || found.check() == HealthCheck.SEARCH));
  }

  private void closeIfRecovered(
      Connection connection, Incident incident, boolean present, Instant now) throws SQLException {
    HealthProblem problem = incident.problem();
    Instant absentSince = incident.absentSince();
    if (absentSince == null) {
      if (!present) {
        put(connection, problem, now);
      }
    } else if (present) {
      put(connection, problem, null);
    } else if (!now.isBefore(absentSince.plus(RECOVERY_TIME))) {
      if (problem == HealthProblem.DISK_FULL) {
        fullDisk.clear();
      }
      DELETE.on(connection).set("problem", problem.name()).update();
      enqueue(connection, language -> HealthNotice.ended(problem, absentSince, language), now);
    }
  }

  private static void put(
      Connection connection, HealthProblem problem, @Nullable Instant absentSince)
      throws SQLException {
    PUT.on(connection).set("problem", problem.name()).set("absent_since", absentSince).update();
  }

  private void enqueue(
      Connection connection, Function<String, HealthNotice> inLanguage, Instant now)
      throws SQLException {
    for (Administrator admin : administrators) {
      HealthNotice notice = inLanguage.apply(admin.language());
      boolean alreadyEmailed = notice.isDiskFull() && fullDisk.wasEmailed(admin.id());
      NoticeQueue.add(
          connection,
          admin.id(),
          notice,
          mailer.get().isPresent() && admin.address() != null && !alreadyEmailed,
          now);
    }
  }
}
