package io.kodama.app.backup;

import io.kodama.platform.blob.s3.S3Config;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Optional;

/**
 * The location of backups, and the backups that an embedded server creates itself.
 *
 * @param dir empty if not configured
 * @param at the local time of the daily backup; empty to disable it
 * @param keep the retention period
 * @param s3 the bucket to use instead of the folder
 * @param beforeUpgrade whether the database is backed up before a new release migrates its schema
 */
public record BackupConfig(
    Path dir,
    Optional<LocalTime> at,
    Duration keep,
    Optional<S3Config> s3,
    boolean beforeUpgrade) {}
