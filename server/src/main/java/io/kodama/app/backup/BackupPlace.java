package io.kodama.app.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Where an embedded server's own backups are kept. One thread at a time; blocks. */
public interface BackupPlace extends AutoCloseable {

  /** One that is there. */
  record Kept(String name, Instant madeAt) {}

  /** Returns why a backup would fail here and what to do, if that is known without writing one. */
  default Optional<String> problem() {
    return Optional.empty();
  }

  /** A place on this machine to write one to, out of sight. */
  Path draft(String name) throws IOException;

  /** Takes the draft in; it is there as a whole, or not at all. */
  void keep(Path draft, String name) throws IOException;

  List<Kept> all() throws IOException;

  void remove(String name) throws IOException;

  @Override
  void close();
}
