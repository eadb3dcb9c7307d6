package io.kodama.feature.attachments;

import io.kodama.core.feature.CoreServices;
import io.kodama.feature.attachments.FileTextExtractor.Outcome;
import io.kodama.feature.attachments.FileTextStore.Claim;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.db.Database;
import io.kodama.platform.document.DocumentText;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.WorkQueue;
import io.kodama.platform.runtime.ChangeSignal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extracts the text of attached files. Each lane has its own job and worker process, so that
 * neither new files nor thumbnails wait for a slow file.
 */
final class FileTextQueue implements WorkQueue<Claim> {

  static final Job NEW_FILES_JOB = Job.of("text-extraction", Duration.ofSeconds(1));
  static final Job RETRIES_JOB = Job.of("text-extraction-retries", Duration.ofSeconds(5));

  /** The delay after each failed attempt. During an outage, the last one repeats. */
  static final List<Duration> DELAYS =
      List.of(
          Duration.ofSeconds(5),
          Duration.ofSeconds(30),
          Duration.ofMinutes(3),
          Duration.ofMinutes(10),
          Duration.ofHours(1),
          Duration.ofHours(12));

  /** Tests on busy machines raise it. */
  private static final Duration FIRST_TIMEOUT =
      Duration.ofSeconds(Long.getLong("kodama.test.preview-seconds", 5));

  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);

  /** Larger files go straight to the retries. */
  private static final long MAX_FIRST_BYTES = 32L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(FileTextQueue.class);

  enum Lane {
    /** The first attempt, newest file first. */
    NEW_FILES,
    RETRIES
  }

  private final Lane lane;
  private final FileTextStore store;
  private final FileTextExtractor extractor;
  private final InstantSource clock;
  private final AtomicBoolean isUnavailable = new AtomicBoolean();

  FileTextQueue(Lane lane, FileTextStore store, FileTextExtractor extractor, InstantSource clock) {
    this.lane = lane;
    this.store = store;
    this.extractor = extractor;
    this.clock = clock;
  }

  /**
   * @param blobs must find forwarded files
   */
  static void start(CoreServices core, BlobStore blobs, StoredFileScanner scanner) {
    for (Lane lane : Lane.values()) {
      Job job = lane == Lane.NEW_FILES ? NEW_FILES_JOB : RETRIES_JOB;
      var worker = FileWorker.forText(lane == Lane.NEW_FILES ? FIRST_TIMEOUT : RETRY_TIMEOUT);
      core.lifecycle().onStop("the process of " + job.name(), worker::close);
      var extractor = new FileTextExtractor(blobs, scanner, worker);
      var store = new FileTextStore(core.database());
      core.jobs()
          .process(job, core.database(), new FileTextQueue(lane, store, extractor, core.clock()));
    }
  }

  @Override
  public Limits limits() {
    return new Limits(1, Duration.ofMinutes(5));
  }

  @Override
  public List<Claim> claim(Instant now, Instant leaseEnd, int limit) {
    return lane == Lane.NEW_FILES
        ? store.claimNew(leaseEnd)
        : store.claimRetry(now, leaseEnd, extractor.isScanning());
  }

  @Override
  public String key(Claim claim) {
    return claim.file().toString();
  }

  @Override
  public void process(Claim claim) {
    DocumentText text = new DocumentText();
    Outcome outcome;
    try {
      outcome =
          extractor.extract(claim, lane == Lane.NEW_FILES ? MAX_FIRST_BYTES : Long.MAX_VALUE, text);
      isUnavailable.set(false);
    } catch (IOException e) {
      if (!isUnavailable.getAndSet(true)) {
        LOG.warn("Postponed the text extraction of file {}: {}", claim.file(), e.toString());
      }
      store.finish(claim, text, nextAttempt(claim));
      return;
    }
    switch (outcome) {
      case DONE -> store.finish(claim, text, null);
      case TOO_SLOW -> store.finish(claim, text, lane == Lane.NEW_FILES ? clock.instant() : null);
      case REJECTED -> store.awaitCleanVerdict(claim);
      case FAILED -> store.finish(claim, text, nextAttemptOrGiveUp(claim));
    }
  }

  private Instant nextAttempt(Claim claim) {
    return clock.instant().plus(DELAYS.get(Math.min(claim.attempt(), DELAYS.size()) - 1));
  }

  private @Nullable Instant nextAttemptOrGiveUp(Claim claim) {
    if (claim.attempt() <= DELAYS.size()) {
      return nextAttempt(claim);
    }
    LOG.warn(
        "Gave up on the text of file {}: its content is missing, or the worker process keeps crashing",
        claim.file());
    return null;
  }

  @Override
  public void setAside(Claim claim) {
    store.finish(claim, new DocumentText(), null);
  }

  @Override
  public ChangeSignal changes(Database source) {
    return lane == Lane.NEW_FILES
        ? source.commitMonitor().changes("files_awaiting_text")
        : source.commitMonitor().changes("text_retries");
  }

  @Override
  public Backlog backlog(Instant now) {
    return lane == Lane.NEW_FILES
        ? store.newFiles(now)
        : store.retries(now, extractor.isScanning());
  }
}
