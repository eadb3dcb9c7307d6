package io.kodama.feature.attachments;

import io.kodama.core.feature.CoreServices;
import io.kodama.feature.attachments.FileTextExtractor.Outcome;
import io.kodama.feature.attachments.FileTextStore.SharedText;
import io.kodama.feature.attachments.TextAttemptStore.Claim;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.db.Database;
import io.kodama.platform.document.DocumentFormat;
import io.kodama.platform.document.DocumentText;
import io.kodama.platform.fileworker.Extraction;
import io.kodama.platform.fileworker.Extraction.End;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extracts the text of the attached files of one {@link TextLane}. It claims one file per user at a
 * time, so the files of different users compete only for a {@link FileWorker}'s time.
 */
final class FileTextQueue implements WorkQueue<Claim> {

  static final Job NEW_FILES_JOB = job("text-extraction", Duration.ofSeconds(1));
  static final Job RETRIES_JOB = job("text-extraction-retries", Duration.ofSeconds(5));
  static final Job OUTDATED_FILES_JOB = job("text-extraction-upgrade", Duration.ofSeconds(5));

  /** The delay after each failed attempt. During an outage, the last one repeats. */
  static final List<Duration> DELAYS =
      List.of(
          Duration.ofSeconds(5),
          Duration.ofSeconds(30),
          Duration.ofMinutes(3),
          Duration.ofMinutes(10),
          Duration.ofHours(1),
          Duration.ofHours(12));

  /**
   * From this attempt on, the death of a worker is final. An earlier file may have caused the
   * first.
   */
  static final int LAST_ATTEMPT_AFTER_CRASH = 3;

  /** The number of users whose files are in progress. Each may have a temporary copy on disk. */
  private static final int MAX_USERS = 8;

  private static final Logger LOG = LoggerFactory.getLogger(FileTextQueue.class);

  private final TextLane lane;
  private final TextAttemptStore attempts;
  private final FileTextStore texts;
  private final FileTextExtractor extractor;
  private final Consumer<String> reportSkipped;
  private final InstantSource clock;
  private final Set<UserId> busyUsers = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isUnavailable = new AtomicBoolean();

  /**
   * @param reportSkipped raises a health problem for a {@linkplain #key file}
   */
  FileTextQueue(
      TextLane lane,
      FileTextExtractor extractor,
      Consumer<String> reportSkipped,
      InstantSource clock) {
    this.lane = lane;
    this.texts = extractor.texts();
    this.attempts = new TextAttemptStore(texts.database());
    this.extractor = extractor;
    this.reportSkipped = reportSkipped;
    this.clock = clock;
  }

  private static Job job(String name, Duration interval) {
    return Job.of(name, interval).skipping(TextKey.SKIPPED_FILE_TEXT);
  }

  /**
   * @param blobs must find forwarded files
   */
  static void start(CoreServices core, BlobStore blobs, StoredFileScanner scanner) {
    var texts = new FileTextStore(core.database());
    for (TextLane lane : TextLane.values()) {
      Job job =
          switch (lane) {
            case NEW_FILES -> NEW_FILES_JOB;
            case RETRIES -> RETRIES_JOB;
            case OUTDATED_FILES -> OUTDATED_FILES_JOB;
          };
      var worker = FileWorker.forText(lane.timeout());
      core.lifecycle().onStop("the processes of " + job.name(), worker::close);
      var extractor = new FileTextExtractor(blobs, scanner, texts, worker, Thread::sleep);
      Consumer<String> report = core.jobs().guard(job, core.database())::reportSkipped;
      core.jobs()
          .process(job, core.database(), new FileTextQueue(lane, extractor, report, core.clock()));
    }
  }

  @Override
  public Limits limits() {
    return new Limits(lane == TextLane.OUTDATED_FILES ? 1 : MAX_USERS, Duration.ofMinutes(5));
  }

  @Override
  public List<Claim> claim(Instant now, Instant leaseEnd, int limit) {
    List<Claim> claims =
        switch (lane) {
          case NEW_FILES -> attempts.claimNew(leaseEnd, busyUsers);
          case RETRIES -> attempts.claimRetry(now, leaseEnd, busyUsers, extractor.isScanning());
          case OUTDATED_FILES -> texts.canShare() ? attempts.claimOutdated(leaseEnd) : List.of();
        };
    claims.forEach(claim -> busyUsers.add(claim.sender()));
    return claims;
  }

  @Override
  public void release(Claim claim) {
    busyUsers.remove(claim.sender());
  }

  @Override
  public String key(Claim claim) {
    return "file " + claim.file();
  }

  @Override
  public void process(Claim claim) throws InterruptedException {
    Outcome outcome;
    try {
      outcome = extractor.extract(claim, lane);
      isUnavailable.set(false);
    } catch (IOException e) {
      if (!isUnavailable.getAndSet(true)) {
        LOG.warn("Postponed the text extraction of file {}: {}", claim.file(), e.toString());
      }
      finish(claim, nextAttempt(claim));
      return;
    }
    switch (outcome) {
      case Outcome.Parsed(DocumentFormat format, Extraction result) -> save(claim, format, result);
      case Outcome.Known(SharedText text) -> reuse(claim, text);
      case Outcome.NotADocument() -> finish(claim, null);
      case Outcome.TooSlow() -> finish(claim, clock.instant());
      case Outcome.Rejected() -> attempts.awaitCleanVerdict(claim);
      case Outcome.Missing() -> finish(claim, nextAttemptForMissingFile(claim));
    }
  }

  private void save(Claim claim, DocumentFormat format, Extraction result) {
    End end = result.end();
    boolean isFatal = end == End.CRASHED || end == End.OUT_OF_MEMORY;
    if (end == End.BUSY || (isFatal && claim.attempt() < LAST_ATTEMPT_AFTER_CRASH)) {
      finish(claim, result.text(), nextAttempt(claim));
      return;
    }
    if (end == End.CRASHED || !texts.canShare()) {
      finish(claim, result.text(), null);
    } else {
      texts
          .database()
          .transact(
              "save_shared_text",
              connection -> {
                boolean isCurrent = attempts.end(connection, claim, null, true);
                if (isCurrent) {
                  texts.saveShared(connection, claim.file(), format, result);
                }
                return isCurrent;
              });
    }
    if (isFatal) {
      reportSkipped.accept(key(claim));
    }
  }

  /** Retries at once if the text has been deleted with its last file meanwhile. */
  private void reuse(Claim claim, SharedText text) {
    texts
        .database()
        .transact(
            "reuse_shared_text",
            connection ->
                attempts.end(connection, claim, null, true)
                    && (texts.reuse(connection, claim.file(), text)
                        || attempts.end(connection, claim, clock.instant(), true)));
  }

  private void finish(Claim claim, @Nullable Instant retryAt) {
    finish(claim, new DocumentText(), retryAt);
  }

  /** A file that ends during a rolling upgrade stays outdated, so that it shares its text later. */
  private void finish(Claim claim, DocumentText ownText, @Nullable Instant retryAt) {
    texts
        .database()
        .transact(
            "save_file_text",
            connection -> {
              boolean isCurrent = attempts.end(connection, claim, retryAt, texts.canShare());
              if (isCurrent) {
                texts.saveOwn(connection, claim.file(), ownText);
              }
              return isCurrent;
            });
  }

  private Instant nextAttempt(Claim claim) {
    return clock.instant().plus(DELAYS.get(Math.min(claim.attempt(), DELAYS.size()) - 1));
  }

  private @Nullable Instant nextAttemptForMissingFile(Claim claim) {
    if (claim.attempt() <= DELAYS.size()) {
      return nextAttempt(claim);
    }
    LOG.warn("Gave up on the text of file {}: its content is missing", claim.file());
    return null;
  }

  @Override
  public void setAside(Claim claim) {
    finish(claim, null);
  }

  @Override
  public ChangeSignal changes(Database source) {
    return switch (lane) {
      case NEW_FILES -> source.commitMonitor().changes("files_awaiting_text");
      case RETRIES -> source.commitMonitor().changes("text_retries");
      case OUTDATED_FILES -> new ChangeSignal();
    };
  }

  @Override
  public Backlog backlog(Instant now) {
    return switch (lane) {
      case NEW_FILES -> attempts.newFiles(now);
      case RETRIES -> attempts.retries(now, extractor.isScanning());
      case OUTDATED_FILES -> texts.canShare() ? attempts.outdatedFiles(now) : Backlog.EMPTY;
    };
  }
}
