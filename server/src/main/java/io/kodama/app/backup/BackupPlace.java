package io.kodama.app.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Storage for an embedded server's own backups. Blocking and not thread-safe. */
public interface BackupPlace extends AutoCloseable {

  /** A stored backup. */
  record Kept(String name, Instant madeAt) {}

  /** Returns why a backup would fail here and what to do, if that is known without writing one. */
  default Optional<String> problem() {
    return Optional.empty();
  }

  /** Returns a hidden local path to which a backup can be written. */
  Path draft(String name) throws IOException;

  /** Stores the written file atomically. */
  void keep(Path draft, String name) throws IOException;

  List<Kept> all() throws IOException;

  void remove(String name) throws IOException;

  @Override
  void close();
}
