package io.kodama.app.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Storage for an embedded server's own backups. Blocking and not thread-safe. */
public interface BackupStorage extends AutoCloseable {

  /** A stored backup. */
  record StoredBackup(String name, Instant createdAt) {}

  /** Returns why a backup would fail here and what to do, if that is known without writing one. */
  default Optional<String> problem() {
    return Optional.empty();
  }

  /** Returns a hidden local path to which a backup can be written. */
  Path temporaryPath(String name) throws IOException;

  /** Stores the written file atomically. */
  void store(Path tempFile, String name) throws IOException;

  List<StoredBackup> list() throws IOException;

  /** Returns when an archive was written, by the server's clock. */
  default Instant createdAt(StoredBackup archive, ZoneId zone) {
    return archive.createdAt();
  }

  void delete(String name) throws IOException;

  @Override
  void close();
}
