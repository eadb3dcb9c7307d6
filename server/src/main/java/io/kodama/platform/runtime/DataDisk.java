package io.kodama.platform.runtime;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How much room a disk has. */
public record DataDisk(long freeBytes, long totalBytes) {

  private static final Logger LOG = LoggerFactory.getLogger(DataDisk.class);

  /**
   * PostgreSQL writes its log in segments of this size (wal_segment_size) and takes room for one as
   * a whole: with less, no message may be stored any more.
   */
  private static final long ENOUGH_FOR_A_SEGMENT = 16L << 20;

  /** From here on somebody should make room before it is full. */
  private static final int LOW_PERCENT = 10;

  /** What is free goes up and down a little all the time; nobody wants to hear of each turn. */
  private static final int LOW_NO_MORE_PERCENT = 12;

  /** How much is left, as far as anybody has to do something about it. */
  public enum Level {
    ROOM,
    LOW,
    FULL
  }

  /** The disk that a folder is on, or will be once it is made. */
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
   * @param before what it was when somebody looked last: a level is left later than it is reached
   */
  public Level level(Level before) {
    if (isFull() || (before == Level.FULL && freeBytes < 2 * ENOUGH_FOR_A_SEGMENT)) {
      return Level.FULL;
    }
    int bound = before == Level.ROOM ? LOW_PERCENT : LOW_NO_MORE_PERCENT;
    return freeBytes < totalBytes / 100 * bound ? Level.LOW : Level.ROOM;
  }

  /** What is free, for people. */
  public String free() {
    double megabytes = freeBytes / 1e6;
    return megabytes < 1000
        ? "%d MB free".formatted((long) megabytes)
        : String.format(Locale.ROOT, "%.1f GB free", megabytes / 1000);
  }

  /** The reason of a failure, when it is a full disk; else what was found out about it. */
  public static StartFailure explain(Path folder, StartFailure found) {
    DataDisk disk = of(folder);
    return disk.isFull() ? disk.full(folder, found) : found;
  }

  /** The same for a failure that nobody foresaw. */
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
