package io.kodama.feature.health;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the health checks of one process and publishes their results. Reads are thread-safe. */
final class HealthMonitor {

  static final Job JOB = Job.of("health-checks", Duration.ofMinutes(1));

  private static final Meter.Gauges STATUS =
      new Meter.Gauges(
          "kodama.health.status",
          "Result of a health check: 0 if it passes, 1 for a warning, 2 for a critical problem",
          "check");

  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

  private final String node;
  private final Database database;
  private final InstantSource clock;
  private final Map<HealthCheck, Finding> findings = new ConcurrentSkipListMap<>();
  private boolean restored;

  HealthMonitor(String node, Database database, InstantSource clock) {
    this.node = node;
    this.database = database;
    this.clock = clock;
  }

  void register(Metrics metrics, HealthCheck check) {
    metrics.register(
        STATUS,
        check.id(),
        () -> find(check).map(found -> found.problem().isCritical() ? 2 : 1).orElse(0));
  }

  /**
   * Runs all checks. One that throws keeps its last result, and its exception is thrown at the end.
   *
   * @param incidents null if this process does not notify administrators
   */
  void run(Map<HealthCheck, HealthProbe> probes, @Nullable IncidentTracker incidents) {
    if (!restored) {
      new FindingStore(database)
          .list().stream()
              .filter(
                  found -> found.node().equals(node) && probes.containsKey(found.problem().check()))
              .forEach(found -> findings.put(found.problem().check(), found));
      restored = true;
    }
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    List<RuntimeException> failures = new ArrayList<>();
    probes.forEach(
        (check, probe) -> {
          try {
            update(check, probe.run(now, find(check)), now);
          } catch (RuntimeException e) {
            failures.add(e);
          }
        });
    if (incidents != null) {
      find(HealthCheck.DISK)
          .filter(found -> found.problem() == HealthProblem.DISK_FULL)
          .ifPresent(incidents::reportFullDisk);
    }
    database.transact(
        "record health findings",
        connection -> {
          if (incidents != null) {
            incidents.loadAdministrators(connection);
          }
          FindingStore.replace(connection, node, List.copyOf(findings.values()), now);
          if (incidents != null) {
            incidents.update(connection, now);
          }
          return true;
        });
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  private Optional<Finding> find(HealthCheck check) {
    return Optional.ofNullable(findings.get(check));
  }

  private void update(HealthCheck check, Optional<Symptom> result, Instant now) {
    if (result.isEmpty()) {
      findings.remove(check);
      return;
    }
    Symptom symptom = result.get();
    Instant since =
        find(check)
            .filter(last -> last.problem() == symptom.problem())
            .map(Finding::since)
            .orElse(now);
    findings.put(check, new Finding(node, symptom, since, now));
  }

  /**
   * Returns the findings of all processes, or only of this one during a database outage. Blocks.
   */
  List<Finding> all() {
    List<Finding> all = new ArrayList<>(findings.values());
    try {
      new FindingStore(database)
          .list().stream().filter(found -> !found.node().equals(node)).forEach(all::add);
    } catch (StoreUnavailableException e) {
      LOG.debug("Failed to read the health findings of other processes", e);
    }
    return all;
  }
}
