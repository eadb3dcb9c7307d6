package io.kodama.client.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Reads a file from an offset and tracks the position reached. Thread-safe. */
final class FileUploadSource {

  private final Path file;
  private final long startOffset;
  private final LongConsumer onRead;
  private final AtomicLong position;

  FileUploadSource(Path file, long startOffset, LongConsumer onRead) {
    this.file = file;
    this.startOffset = startOffset;
    this.onRead = onRead;
    this.position = new AtomicLong(startOffset);
  }

  long position() {
    return position.get();
  }

  InputStream open() {
    try {
      SeekableByteChannel channel = Files.newByteChannel(file).position(startOffset);
      position.set(startOffset);
      return new FilterInputStream(Channels.newInputStream(channel)) {
        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
          int read = super.read(bytes, offset, length);
          if (read > 0) {
            onRead.accept(position.addAndGet(read));
          }
          return read;
        }
      };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
