package io.kodama.app;

import io.kodama.platform.http.Readiness;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.DataDisk;
import io.kodama.platform.runtime.DataDisk.Level;
import io.kodama.platform.telemetry.Metrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the disk of the data folder. Reports low or exhausted space through the log, metrics and
 * readiness, and logs the recovery. One thread polls; reads are thread-safe and non-blocking.
 */
final class DiskWatch implements AutoCloseable {

  /** The name of the {@link Readiness} check. */
  static final String CHECK = "disk";

  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
  private static final Duration PERIOD = Duration.ofSeconds(2);

  private final BackgroundJob job = new BackgroundJob("disk-watch");
  private final Path folder;
  private final Supplier<DataDisk> disk;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("disk-watch").daemon().factory());
  private volatile DataDisk seen;
  private volatile Level level = Level.ROOM;

  /**
   * @param disk measures the folder's disk
   */
  DiskWatch(Path folder, Supplier<DataDisk> disk) {
    this.folder = folder.toAbsolutePath().normalize();
    this.disk = disk;
    seen = disk.get();
  }

  void start(Metrics metrics, Readiness readiness) {
    metrics.disk(this, watch -> watch.seen.freeBytes(), watch -> watch.seen.totalBytes());
    readiness.add(CHECK, () -> level != Level.FULL);
    look();
    timer.scheduleWithFixedDelay(
        job.guard(this::look), PERIOD.toMillis(), PERIOD.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Checks the disk once. Must not be called concurrently. */
  void look() {
    DataDisk now = disk.get();
    seen = now;
    Level before = level;
    level = now.level(before);
    if (level == before) {
      return;
    }
    switch (level) {
      case FULL ->
          LOG.error(
              "the disk of {} is full ({}): messages are refused until there is room",
              folder,
              now.free());
      case LOW ->
          LOG.warn(
              "the disk of {} is nearly full ({}): make room, or messages will be refused",
              folder,
              now.free());
      case ROOM -> LOG.info("the disk of {} has room again ({})", folder, now.free());
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
