package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deadline for PostgreSQL's startup, which is extended while crash recovery progresses. Not
 * thread-safe.
 */
final class StartupDeadline {

  /** PostgreSQL logs its progress every 10 seconds, from the loops that do the work. */
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The checkpoint at the end of recovery logs no progress. */
  static final Duration CHECKPOINT_TIMEOUT = Duration.ofMinutes(30);

  private static final Logger LOG = LoggerFactory.getLogger(StartupDeadline.class);
  private static final Pattern PROGRESS =
      Pattern.compile(
          "LOG: +(redo (starts|in progress|done)|syncing data directory|resetting unlogged relations).*");

  private final LongSupplier nanoTime;
  private PostgresLog unread;
  private long deadlineNanos;
  private boolean isRedoDone;

  StartupDeadline(PostgresLog log, LongSupplier nanoTime) {
    this.unread = log;
    this.nanoTime = nanoTime;
    this.deadlineNanos = nanoTime.getAsLong() + TIMEOUT.toNanos();
  }

  boolean hasExpired() throws IOException {
    if (nanoTime.getAsLong() - deadlineNanos < 0) {
      return false;
    }
    PostgresLog recent = unread;
    unread = PostgresLog.of(recent.file());
    List<String> progress = recent.lines().stream().filter(PROGRESS.asPredicate()).toList();
    if (progress.isEmpty()) {
      return true;
    }
    LOG.info("Waiting for PostgreSQL's crash recovery: {}", progress.getLast());
    isRedoDone |= progress.stream().anyMatch(line -> line.contains("redo done"));
    deadlineNanos = nanoTime.getAsLong() + (isRedoDone ? CHECKPOINT_TIMEOUT : TIMEOUT).toNanos();
    return false;
  }
}
