package io.kodama.platform.runtime;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The free and total space of a disk. */
public record DataDisk(long freeBytes, long totalBytes) {

  private static final Logger LOG = LoggerFactory.getLogger(DataDisk.class);

  /**
   * PostgreSQL allocates its WAL in whole segments of this size (wal_segment_size). With less free
   * space, storing a message can fail.
   */
  private static final long ENOUGH_FOR_A_SEGMENT = 16L << 20;

  /** The free percentage below which space is reported as low. */
  private static final int LOW_PERCENT = 10;

  /** The higher recovery threshold keeps small fluctuations from causing repeated warnings. */
  private static final int LOW_NO_MORE_PERCENT = 12;

  /** The severity of disk usage. */
  public enum Level {
    ROOM,
    LOW,
    FULL
  }

  /** Returns the space of the disk that holds a folder. The folder need not exist yet. */
  public static DataDisk of(Path folder) {
    Path there = folder.toAbsolutePath().normalize();
    while (!Files.exists(there) && there.getParent() != null) {
      there = there.getParent();
    }
    try {
      FileStore store = Files.getFileStore(there);
      return new DataDisk(store.getUsableSpace(), store.getTotalSpace());
    } catch (IOException e) {
      LOG.debug("nobody can say how much room {} has", there, e);
      return new DataDisk(Long.MAX_VALUE, Long.MAX_VALUE);
    }
  }

  boolean isFull() {
    return freeBytes < ENOUGH_FOR_A_SEGMENT;
  }

  /**
   * Returns the current level, with hysteresis.
   *
   * @param before the previous level
   */
  public Level level(Level before) {
    if (isFull() || (before == Level.FULL && freeBytes < 2 * ENOUGH_FOR_A_SEGMENT)) {
      return Level.FULL;
    }
    int bound = before == Level.ROOM ? LOW_PERCENT : LOW_NO_MORE_PERCENT;
    return freeBytes < totalBytes / 100 * bound ? Level.LOW : Level.ROOM;
  }

  /** Returns the free space in human-readable form. */
  public String free() {
    double megabytes = freeBytes / 1e6;
    return megabytes < 1000
        ? "%d MB free".formatted((long) megabytes)
        : String.format(Locale.ROOT, "%.1f GB free", megabytes / 1000);
  }

  /** Returns a disk-full failure if the disk is full, otherwise the given failure. */
  public static StartFailure explain(Path folder, StartFailure found) {
    DataDisk disk = of(folder);
    return disk.isFull() ? disk.full(folder, found) : found;
  }

  /** Throws a disk-full failure for an unexpected exception if the disk is full. */
  public static void explain(Path folder, RuntimeException failure) throws StartFailure {
    DataDisk disk = of(folder);
    if (disk.isFull()) {
      throw disk.full(folder, failure);
    }
  }

  private StartFailure full(Path folder, Exception cause) {
    return new StartFailure(
        "the disk of %s is full (%s): make room and start again"
            .formatted(folder.toAbsolutePath().normalize(), free()),
        cause);
  }
}
