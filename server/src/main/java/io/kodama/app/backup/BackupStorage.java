package io.kodama.app.backup;

import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * Storage for an embedded server's own backups. Blocking. Any thread may read, and one may write.
 */
interface BackupStorage extends AutoCloseable {

  /**
   * @param name the path from the root of the storage, with slashes
   */
  record StoredObject(String name, long size, Instant modifiedAt) {}

  /** Opens the configured bucket or directory. */
  static BackupStorage of(BackupConfig config, Metrics metrics) {
    return config
        .s3()
        .<BackupStorage>map(bucket -> new S3BackupStorage(bucket, metrics))
        .orElseGet(() -> new FolderBackupStorage(config.dir()));
  }

  /** Returns why a backup would fail here and what to do, if that is known without writing one. */
  default Optional<String> problem() {
    return Optional.empty();
  }

  boolean isRemote();

  /**
   * Returns the local directory in which files are written before they are stored, and creates it.
   */
  Path stagingDirectory() throws IOException;

  /** Returns the free space in the staging directory. */
  default long freeBytes() throws IOException {
    return Files.getFileStore(stagingDirectory()).getUsableSpace();
  }

  /** Creates an empty file for {@link #store}. It replaces the previous one. */
  default Path createTempFile() throws IOException {
    return BackupWriter.createPrivateFile(stagingDirectory().resolve(BackupNames.TEMP_FILE));
  }

  /** Moves a file from the staging directory into the storage, atomically and durably. */
  void store(Path tempFile, String name) throws IOException;

  /**
   * Lists the objects that are directly in a directory.
   *
   * @param directory empty, or ends with a slash
   */
  List<StoredObject> list(String directory) throws IOException;

  InputStream open(StoredObject object) throws IOException;

  /** Returns when an archive was written, by the server's clock. */
  default Instant createdAt(StoredObject archive, ZoneId zone) {
    return archive.modifiedAt();
  }

  void delete(String name) throws IOException;

  @Override
  void close();
}
