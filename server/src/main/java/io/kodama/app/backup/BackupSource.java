package io.kodama.app.backup;

import io.kodama.app.backup.BackupStorage.StoredObject;
import io.kodama.platform.blob.s3.S3Config;
import io.kodama.platform.blob.s3.S3Settings;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An archive to restore, and the storage that has it. */
record BackupSource(BackupStorage storage, StoredObject archive) implements AutoCloseable {

  private static final Pattern S3_URL = Pattern.compile("s3://([^/]+)/?(.*/|)([^/]*)");

  /**
   * @param location a path, or a URL such as {@code s3://bucket/prefix/name}
   */
  static BackupSource find(BackupConfig config, String location) throws IOException {
    Matcher url = S3_URL.matcher(location);
    if (!url.matches()) {
      return of(Path.of(location));
    }
    S3Config bucket = config.s3Service().withLocation(url.group(1), url.group(2));
    List<String> problems = new ArrayList<>();
    S3Settings.requireKeys(problems, "S3", bucket);
    if (!problems.isEmpty()) {
      throw new IOException(problems.getFirst());
    }
    BackupStorage storage = new S3BackupStorage(bucket, new Metrics());
    try {
      List<StoredObject> all = storage.list("");
      return new BackupSource(
          storage,
          all.stream()
              .filter(object -> object.name().equals(url.group(3)))
              .findAny()
              .orElseThrow(() -> notFound(storage, all)));
    } catch (IOException | RuntimeException e) {
      storage.close();
      throw e;
    }
  }

  private static IOException notFound(BackupStorage storage, List<StoredObject> all) {
    List<String> names =
        all.stream().map(StoredObject::name).filter(BackupNames::isArchive).sorted().toList();
    return new IOException(
        "no such backup; %s has %s"
            .formatted(
                storage,
                names.isEmpty()
                    ? "none, so check the bucket and the prefix"
                    : String.join(", ", names)));
  }

  /** The file may be a symbolic link into the backup directory, or a pipe. */
  static BackupSource of(Path file) throws IOException {
    Path real = Files.isRegularFile(file) ? file.toRealPath() : file.toAbsolutePath();
    return new BackupSource(
        new FolderBackupStorage(real.resolveSibling("")),
        new StoredObject(
            String.valueOf(real.getFileName()),
            Files.size(real),
            Files.getLastModifiedTime(real).toInstant()));
  }

  @Override
  public void close() {
    storage.close();
  }
}
