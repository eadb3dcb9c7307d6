package io.kodama.app;

import io.kodama.core.ingest.ledger.DraftRange;
import io.kodama.core.ingest.ledger.IngestLedger;
import io.kodama.core.ingest.ledger.LossAudit;
import io.kodama.core.ingest.rabbit.RabbitIngestLog;
import io.kodama.core.ingest.redis.RedisConfirmedDrafts;
import io.kodama.feature.health.HealthFeature;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.redis.RedisClients;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a process's part of the loss detection that {@link io.kodama.core.ingest.ledger} describes.
 */
final class IngestLossMonitor implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(IngestLossMonitor.class);
  private static final Job COUNTS = Job.delayed("ingest-counts", Duration.ofSeconds(10));
  private static final Job AUDIT =
      Job.of("ingest-audit", Duration.ofSeconds(5), Job.Option.DELAYED, Job.Option.LEASED);

  /** A publisher that is killed leaves the drafts of at most this period uncounted. */
  private static final Duration REDIS_INTERVAL = Duration.ofMillis(200);

  /** Unchanged counts are written once an hour, so that their rows do not expire. */
  private static final int RUNS_PER_REFRESH = 360;

  private final RabbitIngestLog log;
  private final IngestLedger ledger;
  private final RedisConfirmedDrafts confirmed;
  private final Future<?> redisTask;
  private volatile List<DraftRange> recorded = List.of();
  private long runs;

  /** Starts to report the drafts that this process publishes. */
  IngestLossMonitor(RabbitIngestLog log, IngestLedger ledger, RedisClients redis, JobRunner jobs) {
    this.log = log;
    this.ledger = ledger;
    this.confirmed = new RedisConfirmedDrafts(redis, ledger.installation());
    this.redisTask = redis.every(REDIS_INTERVAL, () -> confirmed.save(log.lastConfirmed()));
    jobs.schedule(COUNTS, () -> recordCounts(++runs % RUNS_PER_REFRESH == 0));
  }

  /** Starts to audit the drafts of all processes. */
  void startAudit(JobRunner jobs) {
    LossAudit audit = new LossAudit(ledger, log::sendBarriers);
    jobs.schedule(
        AUDIT,
        () -> {
          confirmed.moveTo(ledger);
          if (audit.runOnce()) {
            IngestProbes.loss(ledger)
                .ifPresent(
                    loss ->
                        LOG.error(
                            "Acknowledged messages left RabbitMQ without being stored: {}. See docs/admin/shared-services.md",
                            loss.detail()));
            HealthFeature.checkSoon(jobs);
          }
        });
  }

  private void recordCounts(boolean evenIfUnchanged) {
    List<DraftRange> current = log.lastConfirmed();
    if (evenIfUnchanged || !current.equals(recorded)) {
      ledger.recordConfirmed(current);
      recorded = current;
    }
  }

  /** Reports the final counts. Call it after the log has stopped accepting drafts. */
  @Override
  public void close() {
    redisTask.cancel(false);
    confirmed.save(log.lastConfirmed()).join();
    if (ledger.database().pool().isReady()) {
      recordCounts(false);
    }
  }
}
