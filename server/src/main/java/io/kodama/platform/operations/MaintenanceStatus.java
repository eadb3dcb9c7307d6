package io.kodama.platform.operations;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The resources that need periodic maintenance. A value is null if it does not apply to the process
 * or is unknown.
 *
 * @param disk the disk that holds the process's data
 * @param certificateEndsAt when the TLS certificate expires
 * @param certificateOverdueAt when renewal of that certificate becomes overdue
 * @param backupAt when the newest backup was created
 * @param oldestBackupAt when the oldest remaining backup was created
 * @param backupKeepS the retention period of the backups that the server creates itself, in seconds
 */
public record MaintenanceStatus(
    @Nullable Disk disk,
    @Nullable Instant certificateEndsAt,
    @Nullable Instant certificateOverdueAt,
    @Nullable Instant backupAt,
    @Nullable Instant oldestBackupAt,
    @Nullable Long backupKeepS) {

  /** All values are unknown. */
  public static final MaintenanceStatus NONE =
      new MaintenanceStatus(null, null, null, null, null, null);

  /** Disk space in bytes. */
  public record Disk(long free, long total) {}
}
