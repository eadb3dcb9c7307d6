package io.kodama.app;

import io.kodama.platform.runtime.PeriodicTask;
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
 * Knows when the newest backup was made, whatever makes them. Looks once a minute, on a thread of
 * its own, since they may be on a slow disk far away; asking is for any thread.
 */
final class BackupWatch implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofMinutes(1);

  private final Callable<List<Instant>> times;
  private final PeriodicTask looking = new PeriodicTask("backup-watch", PERIOD, this::look);
  private volatile Optional<Instant> newest = Optional.empty();
  private volatile Optional<Instant> oldest = Optional.empty();

  /**
   * @param times when those were made that are there now
   */
  BackupWatch(Callable<List<Instant>> times) {
    this.times = times;
  }

  void start(Metrics metrics) {
    metrics.backup(
        this, watch -> watch.newest.map(time -> time.toEpochMilli() / 1e3).orElse(Double.NaN));
    looking.start();
  }

  Optional<Instant> newest() {
    return newest;
  }

  /** Of those that are still there. */
  Optional<Instant> oldest() {
    return oldest;
  }

  private void look() {
    try {
      List<Instant> found = times.call();
      newest = found.stream().max(Comparator.naturalOrder());
      oldest = found.stream().min(Comparator.naturalOrder());
    } catch (Exception e) {
      looking.failed(e);
      newest = Optional.empty();
      oldest = Optional.empty();
    }
  }

  /**
   * When files or folders were changed last that are in a folder. An empty file is a dump that
   * failed. In a folder of {@code kodama backup take} the copies count, not the log between them.
   */
  static List<Instant> in(Path folder) throws IOException {
    Path copies = folder.resolve("base");
    try (Stream<Path> entries = Files.list(Files.isDirectory(copies) ? copies : folder)) {
      return entries.filter(BackupWatch::isBackup).map(BackupWatch::changed).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static boolean isBackup(Path entry) {
    String name = entry.getFileName().toString();
    return !name.startsWith(".")
        && !name.equals("unfinished")
        && (Files.isDirectory(entry) || size(entry) > 0);
  }

  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Instant changed(Path entry) {
    try {
      return Files.getLastModifiedTime(entry).toInstant();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    looking.close();
  }
}
