package io.kodama.app;

import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.operations.ProcessSampleRegistry;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.version.ClusterVersions;
import io.kodama.platform.version.Release;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link ClusterVersions} of a cluster node current. Features turn off as soon as an
 * {@link OldProcess} is seen, and on only after consecutive checks without it, because it may be
 * reconnecting. Nothing changes while the database is unavailable. One thread at a time.
 */
final class VersionMonitor {

  private static final Logger LOG = LoggerFactory.getLogger(VersionMonitor.class);
  private static final Job JOB = Job.delayed("version-gating", Duration.ofSeconds(2));
  private static final Meter.Gauge OLDEST =
      new Meter.Gauge(
          "kodama.oldest.version",
          "Oldest release that runs in the cluster, such as 500 for 0.5.0 or 10200 for 1.2.0");
  private static final Meter.Gauge WAITING =
      new Meter.Gauge(
          "kodama.upgrade.waiting.features",
          "Features that are off until all processes of the cluster are upgraded");

  static final int CONFIRMATIONS = 3;
  static final int CONFIRMATIONS_WITHOUT_REDIS = 30;

  /** Outside an upgrade, only one in this many runs makes a check. */
  static final int IDLE_RATIO = 15;

  private final ClusterVersions versions;
  private final Supplier<List<OldProcess>> sessions;
  private final Supplier<Optional<List<OldProcess>>> samples;
  private int confirmations;
  private long idleRuns;

  /**
   * @param samples empty while Redis is unavailable
   */
  VersionMonitor(
      ClusterVersions versions,
      Supplier<List<OldProcess>> sessions,
      Supplier<Optional<List<OldProcess>>> samples) {
    this.versions = versions;
    this.sessions = sessions;
    this.samples = samples;
  }

  /** Makes the first check before it returns. Call it before any role starts. */
  static void start(
      Database database, ProcessSampleRegistry registry, JobRunner jobs, Metrics metrics) {
    ClusterVersions versions = database.versions();
    VersionMonitor monitor =
        new VersionMonitor(versions, () -> OldProcess.fromSessions(database), () -> read(registry));
    monitor.runOnce();
    metrics.register(OLDEST, () -> versions.oldest().number());
    metrics.register(WAITING, () -> versions.waitingFeatures(Features.GATES).size());
    jobs.schedule(JOB, monitor::runOnce);
  }

  private static Optional<List<OldProcess>> read(ProcessSampleRegistry registry) {
    return registry
        .list()
        .thenApply(all -> Optional.of(OldProcess.fromSamples(all)))
        .toCompletableFuture()
        .orTimeout(JOB.interval().toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(_ -> Optional.empty())
        .join();
  }

  void runOnce() {
    if (idleRuns++ >= CONFIRMATIONS && idleRuns % IDLE_RATIO != 0) {
      return;
    }
    try {
      check();
    } catch (RuntimeException e) {
      confirmations = 0;
      idleRuns = 0;
      throw e;
    }
  }

  private void check() {
    Optional<List<OldProcess>> sampled = samples.get();
    List<OldProcess> found = new ArrayList<>(sampled.orElse(List.of()));
    found.addAll(sessions.get());
    Release seen = OldProcess.oldest(found);
    int order = seen.compareTo(versions.oldest());
    confirmations = order > 0 ? confirmations + 1 : 0;
    if (order < 0
        || confirmations >= (sampled.isPresent() ? CONFIRMATIONS : CONFIRMATIONS_WITHOUT_REDIS)) {
      confirmations = 0;
      versions.setOldest(seen);
      LOG.info("{}", OldProcess.describe(found));
    }
    if (!versions.isAtLeast(Release.CURRENT)) {
      idleRuns = 0;
    }
  }
}
