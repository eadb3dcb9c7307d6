package io.kodama.feature.ldap;

import io.kodama.feature.ldap.DirectorySync.Options;
import io.kodama.feature.ldap.SyncReport.State;
import io.kodama.feature.ldap.SyncStateStore.SyncState;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts periodic and manual syncs, and publishes the latest result of any process as metrics.
 * Thread-safe.
 */
final class SyncScheduler {
  static final Job JOB =
      Job.of("ldap-sync", Duration.ofSeconds(30), Job.Option.LONG_RUNNING)
          .skipping(TextKey.SKIPPED_DIRECTORY_SYNC);

  private static final Logger LOG = LoggerFactory.getLogger(SyncScheduler.class);
  private static final Meter.Gauge STOPPED =
      new Meter.Gauge(
          "kodama.ldap.sync.stopped",
          "1 if the latest LDAP sync stopped at the removal threshold, otherwise 0");
  private static final Meter.Gauge FAILED =
      new Meter.Gauge("kodama.ldap.sync.failed", "1 if the latest LDAP sync failed, otherwise 0");
  private static final Meter.Gauge PROBLEMS =
      new Meter.Gauge(
          "kodama.ldap.sync.problems", "Problems with individual entries in the latest LDAP sync");

  private final DirectorySync sync;
  private final SyncStateStore store;
  private final Duration interval;
  private final InstantSource clock;
  private volatile Optional<SyncReport> latest = Optional.empty();

  SyncScheduler(DirectorySync sync, SyncStateStore store, Duration interval, InstantSource clock) {
    this.sync = sync;
    this.store = store;
    this.interval = interval;
    this.clock = clock;
  }

  /** Registers the metrics of whichever scheduler is current. They are 0 without one. */
  static void register(Metrics metrics, Supplier<Optional<SyncScheduler>> current) {
    Supplier<Optional<SyncReport>> report =
        () -> current.get().flatMap(scheduler -> scheduler.latest);
    metrics.register(STOPPED, () -> indicator(report.get(), State.STOPPED));
    metrics.register(FAILED, () -> indicator(report.get(), State.FAILED));
    metrics.register(PROBLEMS, () -> report.get().map(SyncReport::problemsCount).orElse(0));
  }

  /** Reads the shared state and updates the metrics. */
  SyncState refresh() {
    SyncState state = store.find();
    latest = Optional.ofNullable(state.lastSync());
    return state;
  }

  /** Runs a sync on this thread if one is due. */
  void runOnce(ItemGuard guard) {
    SyncState state = refresh();
    Instant syncedAt = state.syncedAt();
    Instant dueIfBefore = clock.instant().minus(interval);
    // A crashed sync keeps its lease for a while, and a run without the lease must not count as its
    // success.
    if (!interval.isZero()
        && !state.running()
        && (syncedAt == null || !syncedAt.isAfter(dueIfBefore))) {
      Options options = new Options(false, false, DirectorySync.ACTOR);
      guard.runOne(
          "directory",
          () -> store.acquire(dueIfBefore).ifPresent(lease -> run(lease, options)),
          () -> {});
    }
  }

  /** Starts a sync on a new thread. Returns false if one is already running. */
  boolean start(Options options) {
    Optional<String> acquired = store.acquire(null);
    acquired.ifPresent(
        lease ->
            Thread.ofVirtual()
                .name("ldap-sync")
                .uncaughtExceptionHandler(
                    (_, e) -> LOG.error("Failed to store the result of the LDAP sync", e))
                .start(() -> run(lease, options)));
    return acquired.isPresent();
  }

  private void run(String lease, Options options) {
    SyncReport report = sync.run(lease, options);
    if (options.dryRun()) {
      return;
    }
    latest = Optional.of(report);
    if (report.state() != State.DONE) {
      LOG.warn("The LDAP sync did not complete. {}", report.error());
    } else if (!report.changes().isEmpty()) {
      LOG.info("The LDAP sync completed. {}", report.summary());
    }
  }

  private static int indicator(Optional<SyncReport> latest, State state) {
    return latest.filter(report -> report.state() == state).isPresent() ? 1 : 0;
  }
}
