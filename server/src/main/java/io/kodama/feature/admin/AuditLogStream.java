package io.kodama.feature.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.rest.ApiJson;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.telemetry.LogSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes each committed audit entry to the log of one server. Not thread-safe. */
final class AuditLogStream {

  private static final Job JOB = Job.of("audit-log-stream", Duration.ofSeconds(1));
  private static final Logger LOG = LoggerFactory.getLogger(LogSettings.AUDIT_LOGGER);

  /** While this process does not log entries, it leaves them this long for one that does. */
  private static final Duration GRACE_PERIOD = Duration.ofMinutes(10);

  record Line(String entryId, @JsonUnwrapped AuditRoutes.EntryView entry) {}

  private final AuditStore store;
  private final Supplier<Boolean> enabled;
  private final InstantSource clock;
  private boolean active;
  private Instant nextDiscard = Instant.MIN;

  AuditLogStream(AuditStore store, Supplier<Boolean> enabled, InstantSource clock) {
    this.store = store;
    this.enabled = enabled;
    this.clock = clock;
  }

  static void start(CoreServices core) {
    AuditLogStream stream =
        new AuditLogStream(
            core.stores().audit(), core.settings().supplier(LogSettings.AUDIT), core.clock());
    ScheduledJob job =
        core.jobs()
            .inBatches(JOB, core.database().commitMonitor().changes("audit"), stream::runBatch);
    core.settings().onChange(LogSettings.AUDIT, _ -> job.wake());
  }

  /** Returns whether more entries may be queued. */
  boolean runBatch() {
    boolean isEnabled = enabled.get();
    if (isEnabled || active) {
      // Empties the queue before it stops, so that the log records who turned it off.
      boolean found = store.consumeQueued(entry -> LOG.info("{}", format(entry)));
      active = isEnabled || found;
      return found;
    }
    Instant now = clock.instant();
    if (now.isAfter(nextDiscard)) {
      store.discardQueuedBefore(now.minus(GRACE_PERIOD));
      nextDiscard = now.plus(GRACE_PERIOD);
    }
    return false;
  }

  /**
   * Escapes one space, so that a room's name cannot match fail2ban's "failed sign-in from HOST".
   */
  private static String format(AuditStore.Entry entry) {
    byte[] json =
        ApiJson.write(new Line(Long.toString(entry.number()), AuditRoutes.EntryView.of(entry)));
    return new String(json, StandardCharsets.UTF_8).replace(" from ", " from\\u0020");
  }
}
