package io.kodama.feature.mailbox.mime;

import jakarta.mail.util.SharedFileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/** The file of an email. Closing it also closes the streams of all parts. */
final class EmailFile extends SharedFileInputStream {

  private static final int BUFFER_BYTES = 8 << 10;

  private final RandomAccessFile file;

  EmailFile(Path eml) throws IOException {
    super(eml.toFile(), BUFFER_BYTES);
    this.file = in;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
