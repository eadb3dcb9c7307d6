package io.kodama.app;

import io.kodama.app.backup.BackupNames;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Tracks the time of the newest backup, whichever tool created it. Polls once a minute on a
 * dedicated thread, because backups may be on slow remote storage. The getters are thread-safe.
 */
public final class BackupMonitor {

  /** Seconds since the epoch, or NaN if there is no backup. */
  private static final Meter.Gauge NEWEST_BACKUP =
      new Meter.Gauge(
          "kodama.backup.timestamp.seconds",
          "Time of the most recent backup, in seconds since the Unix epoch");

  private static final Job JOB =
      Job.of("backup-monitor", Duration.ofMinutes(1)).formerly("backup-watch");

  private final Callable<List<Instant>> times;
  private volatile boolean hasPolled;
  private volatile Optional<Instant> newest = Optional.empty();
  private volatile Optional<Instant> oldest = Optional.empty();

  /**
   * @param times returns the creation times of the existing backups
   */
  BackupMonitor(Callable<List<Instant>> times) {
    this.times = times;
  }

  void start(Metrics metrics, JobRunner jobs) {
    metrics.register(
        NEWEST_BACKUP, () -> newest.map(time -> time.toEpochMilli() / 1e3).orElse(Double.NaN));
    jobs.schedule(JOB, this::poll);
  }

  Optional<Instant> newest() {
    return newest;
  }

  /** Returns the time of the oldest retained backup. */
  Optional<Instant> oldest() {
    return oldest;
  }

  boolean hasPolled() {
    return hasPolled;
  }

  private void poll() throws Exception {
    List<Instant> found = List.of();
    try {
      found = times.call();
    } finally {
      newest = found.stream().max(Comparator.naturalOrder());
      oldest = found.stream().min(Comparator.naturalOrder());
      hasPolled = true;
    }
  }

  /**
   * Returns the modification times of a folder's entries. Empty files are ignored as failed dumps.
   * In a folder written by {@code kodama backup take}, only base backups count, not the WAL
   * archive.
   */
  public static List<Instant> backupTimesIn(Path folder) throws IOException {
    if (Files.notExists(folder)) {
      return List.of(); // the first backup creates it
    }
    Path baseBackups = folder.resolve("base");
    try (Stream<Path> entries = Files.list(Files.isDirectory(baseBackups) ? baseBackups : folder)) {
      return entries.filter(BackupMonitor::isBackup).map(BackupMonitor::lastModified).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static boolean isBackup(Path entry) {
    String name = entry.getFileName().toString();
    return !name.startsWith(".")
        && !name.equals("unfinished")
        && !name.equals(BackupNames.UPLOAD_STORE)
        && (Files.isDirectory(entry) || size(entry) > 0);
  }

  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Instant lastModified(Path entry) {
    try {
      return Files.getLastModifiedTime(entry).toInstant();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
