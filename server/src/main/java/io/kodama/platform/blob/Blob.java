package io.kodama.platform.blob;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The content of a stored file, which can be read repeatedly, whole or in ranges. Thread-safe. */
public sealed interface Blob {

  /** Returns the size in bytes. */
  long size();

  /**
   * Opens a stream at an offset. The caller closes it after reading enough. It uses only a few
   * buffers, whatever the length.
   *
   * @param from at most {@link #size}
   * @param length the number of bytes that will be read; bytes beyond that may be unavailable
   * @throws IOException if the file is unavailable or was deleted after it was found
   */
  InputStream read(long from, long length) throws IOException;

  /** A local file, which the kernel can copy directly to a socket. */
  record Local(Path path, long size) implements Blob {

    @Override
    public InputStream read(long from, long length) throws IOException {
      return Channels.newInputStream(
          FileChannel.open(path, StandardOpenOption.READ).position(from));
    }
  }

  /** A file that is read over the network. */
  non-sealed interface Remote extends Blob {

    /**
     * Returns a presigned URL that allows reading the file without this server for at least an
     * hour. The URL stays the same within an hour. Empty if presigned URLs are unavailable. Does
     * not block.
     *
     * @param contentType the response's {@code Content-Type}
     * @param disposition the response's {@code Content-Disposition}
     */
    Optional<URI> presignedUrl(String contentType, String disposition);
  }
}
