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
final class FileRest {

  private final Path file;
  private final long from;
  private final LongConsumer onRead;
  private final AtomicLong position;

  FileRest(Path file, long from, LongConsumer onRead) {
    this.file = file;
    this.from = from;
    this.onRead = onRead;
    this.position = new AtomicLong(from);
  }

  long position() {
    return position.get();
  }

  InputStream open() {
    try {
      SeekableByteChannel channel = Files.newByteChannel(file).position(from);
      position.set(from);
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
