package io.kodama.app.backup;

import io.kodama.platform.blob.s3.S3Config;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;

/**
 * The location of backups, and the backups that an embedded server creates itself.
 *
 * @param dir empty if not configured
 * @param at the local time of the daily backup; empty to disable it
 * @param keep the retention period
 * @param s3Service has an empty bucket name if backups go to the folder
 * @param beforeUpgrade whether the database is backed up before a new release migrates its schema
 * @param deduplicate empty for the installation's default
 * @param recipients age public keys
 */
public record BackupConfig(
    Path dir,
    Optional<LocalTime> at,
    Duration keep,
    S3Config s3Service,
    boolean beforeUpgrade,
    Optional<Boolean> deduplicate,
    List<String> recipients,
    Optional<Path> recipientsFile) {

  /** Returns the bucket to use instead of the folder. */
  public Optional<S3Config> s3() {
    return Optional.of(s3Service).filter(service -> !service.bucket().isEmpty());
  }

  public boolean isEncrypted() {
    return !recipients.isEmpty() || recipientsFile.isPresent();
  }
}
