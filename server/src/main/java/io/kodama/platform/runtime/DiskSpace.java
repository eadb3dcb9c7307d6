package io.kodama.platform.runtime;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/** The free and total space of a disk. */
public record DiskSpace(long freeBytes, long totalBytes) {

  /** The error message for users. */
  public static final String FULL_MESSAGE =
      "The server's disk is full. Ask an administrator to free up space, then try again.";

  /** Space that files and the search index leave free, because the database may share the disk. */
  public static final long RESERVE_BYTES = 512L << 20;

  /**
   * PostgreSQL allocates its WAL in whole segments of this size (wal_segment_size). With less free
   * space, storing a message can fail.
   */
  private static final long WAL_SEGMENT_BYTES = 16L << 20;

  /** The free percentage below which space is reported as low. */
  private static final int LOW_PERCENT = 10;

  /** The higher recovery threshold keeps small fluctuations from causing repeated warnings. */
  private static final int RECOVERY_PERCENT = 12;

  /** The severity of disk usage. */
  public enum Level {
    ROOM,
    LOW,
    FULL
  }

  /** Returns the space of the disk that holds a folder. The folder need not exist yet. */
  public static DiskSpace of(Path folder) {
    Path existing = folder.toAbsolutePath().normalize();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    // Unlike a FileStore, this does not read the mount table. A file system of unknown size reports
    // 0.
    long total = existing.toFile().getTotalSpace();
    return total == 0
        ? new DiskSpace(Long.MAX_VALUE, Long.MAX_VALUE)
        : new DiskSpace(existing.toFile().getUsableSpace(), total);
  }

  /** Returns a check, cheap enough for each request, that a folder's disk has spare space. */
  public static BooleanSupplier watchReserve(Path folder) {
    File file = folder.toFile();
    return () -> file.getUsableSpace() > RESERVE_BYTES || of(folder).spareBytes() > 0;
  }

  /** Returns the free space beyond the reserve, which is at most half of a small disk. */
  public long spareBytes() {
    return freeBytes - Math.min(RESERVE_BYTES, totalBytes / 2);
  }

  boolean isFull() {
    return freeBytes < WAL_SEGMENT_BYTES;
  }

  /**
   * Returns the current level, with hysteresis.
   *
   * @param previous the previous level
   */
  public Level level(Level previous) {
    if (isFull() || (previous == Level.FULL && freeBytes < 2 * WAL_SEGMENT_BYTES)) {
      return Level.FULL;
    }
    int thresholdPercent = previous == Level.ROOM ? LOW_PERCENT : RECOVERY_PERCENT;
    return freeBytes < totalBytes / 100 * thresholdPercent ? Level.LOW : Level.ROOM;
  }

  /** Returns the free space in human-readable form. */
  public String describeFree() {
    double megabytes = freeBytes / 1e6;
    return megabytes < 1000
        ? "%d MB free".formatted((long) megabytes)
        : String.format(Locale.ROOT, "%.1f GB free", megabytes / 1000);
  }

  /** Returns a disk-full failure if the disk is full, otherwise the given failure. */
  public static StartupException explain(Path folder, StartupException failure) {
    DiskSpace disk = of(folder);
    return disk.isFull() ? disk.fullFailure(folder, failure) : failure;
  }

  /** Throws a disk-full failure for an unexpected exception if the disk is full. */
  public static void explain(Path folder, RuntimeException failure) throws StartupException {
    DiskSpace disk = of(folder);
    if (disk.isFull()) {
      throw disk.fullFailure(folder, failure);
    }
  }

  private StartupException fullFailure(Path folder, Exception cause) {
    return new StartupException(
        "The disk that contains %s is full (%s). Free up disk space and start the server again."
            .formatted(folder.toAbsolutePath().normalize(), describeFree()),
        cause);
  }
}
