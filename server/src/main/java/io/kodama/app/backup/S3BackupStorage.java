package io.kodama.app.backup;

import io.kodama.platform.blob.s3.S3Config;
import io.kodama.platform.blob.s3.S3Folder;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/** Stores backups in an S3-compatible bucket. */
final class S3BackupStorage implements BackupStorage {

  private final S3Folder folder;
  private final S3Config config;

  S3BackupStorage(S3Config config, Metrics metrics) {
    this.folder = new S3Folder(config, metrics);
    this.config = config;
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public Path stagingDirectory() throws IOException {
    return Files.createDirectories(config.drafts());
  }

  @Override
  public void store(Path tempFile, String name) throws IOException {
    folder.put(name, tempFile);
    Files.delete(tempFile);
  }

  @Override
  public List<StoredObject> list(String directory) throws IOException {
    return folder.list(directory).stream()
        .map(file -> new StoredObject(file.name(), file.size(), file.lastModified()))
        .toList();
  }

  @Override
  public InputStream open(StoredObject object) throws IOException {
    return folder.open(object.name(), object.size());
  }

  /** S3 sets modification times itself, and again when a bucket is copied. */
  @Override
  public Instant createdAt(StoredObject archive, ZoneId zone) {
    return BackupNames.timeOf(archive.name(), zone).orElse(archive.modifiedAt());
  }

  @Override
  public void delete(String name) throws IOException {
    folder.delete(name);
  }

  @Override
  public void close() {
    folder.close();
  }

  @Override
  public String toString() {
    return "s3://" + config.bucket() + "/" + config.prefix();
  }
}
