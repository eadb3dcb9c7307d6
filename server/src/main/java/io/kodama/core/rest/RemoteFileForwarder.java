package io.kodama.core.rest;

import io.kodama.core.rest.ApiResponse.FileRange;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams files from a remote blob store to clients. Each download uses one thread and a few
 * buffers. Blocking; call on a request thread.
 */
final class RemoteFileForwarder {

  private static final Logger LOG = LoggerFactory.getLogger(RemoteFileForwarder.class);
  private static final int BUFFER_BYTES = 64 * 1024;

  private RemoteFileForwarder() {}

  /**
   * Sends a file as fast as the client reads it.
   *
   * @param begin starts the response; called once the first bytes have been read
   * @throws ApiException if it fails before anything was sent
   * @throws IOException if it fails during the transfer
   */
  static void forward(FileRange part, Supplier<ResponseStream> begin) throws IOException {
    try (InputStream in = open(part)) {
      byte[] buffer = new byte[BUFFER_BYTES];
      long remaining = part.length();
      int read = readFirstChunk(in, buffer, remaining);
      try (ResponseStream out = begin.get()) {
        while (true) {
          out.write(buffer, 0, read);
          remaining -= read;
          if (remaining == 0) {
            return;
          }
          read = in.read(buffer, 0, (int) Math.min(remaining, buffer.length));
          if (read < 0) {
            throw new IOException("a file ended " + remaining + " bytes early");
          }
        }
      }
    }
  }

  private static InputStream open(FileRange part) {
    try {
      return part.file().read(part.from(), part.length());
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private static int readFirstChunk(InputStream in, byte[] buffer, long length) {
    int count = (int) Math.min(length, buffer.length);
    try {
      if (in.readNBytes(buffer, 0, count) < count) {
        throw new IOException("a file ended early");
      }
      return count;
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private static ApiException unavailable(IOException cause) {
    LOG.atWarn().setCause(cause).log("Failed to read a file");
    return ApiException.filesUnavailable();
  }
}
