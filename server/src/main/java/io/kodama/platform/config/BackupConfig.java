package io.kodama.platform.config;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Optional;

/**
 * Where backups are, and which ones an embedded server makes itself.
 *
 * @param dir empty when nobody said where
 * @param at when one is made each day, by the clock of the machine; empty: never
 * @param keep for how long
 * @param s3 where they go instead of the folder
 * @param beforeUpgrade whether the database is copied before a new release changes its schema
 */
public record BackupConfig(
    Path dir,
    Optional<LocalTime> at,
    Duration keep,
    Optional<S3Config> s3,
    boolean beforeUpgrade) {}
