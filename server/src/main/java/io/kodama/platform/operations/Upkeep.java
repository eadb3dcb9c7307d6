package io.kodama.platform.operations;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What fails one day unless somebody looks after it. Null where a process has no such thing, or
 * does not know of it.
 *
 * @param disk that the process keeps its data on
 * @param certificateEndsAt last moment of the certificate that the port shows
 * @param certificateOverdueAt when renewal of that certificate becomes overdue
 * @param backupAt when the newest backup was made
 * @param oldestBackupAt when the oldest one was made that is still there
 */
public record Upkeep(
    @Nullable Disk disk,
    @Nullable Instant certificateEndsAt,
    @Nullable Instant certificateOverdueAt,
    @Nullable Instant backupAt,
    @Nullable Instant oldestBackupAt) {

  /** Nothing is known. */
  public static final Upkeep NONE = new Upkeep(null, null, null, null, null);

  /** How much room there is, in bytes. */
  public record Disk(long free, long total) {}
}
