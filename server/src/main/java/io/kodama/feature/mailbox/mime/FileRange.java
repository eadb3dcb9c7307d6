package io.kodama.feature.mailbox.mime;

import jakarta.mail.util.SharedFileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** The bytes of a file from one offset up to, but not including, another. */
record FileRange(Path file, long from, long to) {

  private static final int BUFFER_BYTES = 8 << 10;

  InputStream open() throws IOException {
    // The file stays open until both streams are closed.
    try (var whole = new SharedFileInputStream(file.toFile(), BUFFER_BYTES)) {
      return whole.newStream(from, to);
    }
  }

  FileRange between(long start, long end) {
    return new FileRange(file, start, Math.max(start, end));
  }
}
