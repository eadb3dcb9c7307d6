package io.kodama.app.backup;

import io.kodama.platform.blob.s3.S3Config;
import io.kodama.platform.blob.s3.S3Folder;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/** Stores backups in an S3-compatible bucket. */
final class S3BackupStorage implements BackupStorage {

  private final S3Folder folder;
  private final Path tempDirectory;

  S3BackupStorage(S3Config config, Metrics metrics) {
    this.folder = new S3Folder(config, metrics);
    this.tempDirectory = config.drafts();
  }

  @Override
  public Path temporaryPath(String name) throws IOException {
    return Files.createDirectories(tempDirectory).resolve("." + name);
  }

  @Override
  public void store(Path tempFile, String name) throws IOException {
    folder.put(name, tempFile);
    Files.delete(tempFile);
  }

  @Override
  public List<StoredBackup> list() throws IOException {
    return folder.list().stream()
        .map(file -> new StoredBackup(file.name(), file.lastModified()))
        .toList();
  }

  /** S3 sets modification times itself, and again when a bucket is copied. */
  @Override
  public Instant createdAt(StoredBackup archive, ZoneId zone) {
    return BackupNames.timeOf(archive.name(), zone).orElse(archive.createdAt());
  }

  @Override
  public void delete(String name) throws IOException {
    folder.delete(name);
  }

  @Override
  public void close() {
    folder.close();
  }
}
