package io.kodama.platform.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes the files of the ACME directory. */
final class AcmeFiles {

  private AcmeFiles() {}

  /** Replaces the file atomically. Only the owner can read it. */
  static void write(Path file, String text) throws IOException {
    Path folder = Files.createDirectories(file.resolveSibling(""));
    Path temporary = Files.createTempFile(folder, "", ".tmp"); // mode 0600
    try {
      Files.writeString(temporary, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
