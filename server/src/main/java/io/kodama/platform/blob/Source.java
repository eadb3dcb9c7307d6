package io.kodama.platform.blob;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The bytes of a kept file, to be read in whole or in part, as often as needed. Any thread. */
public sealed interface Source {

  /** In bytes. */
  long size();

  /**
   * What begins at a byte and goes to the end of the file; whoever has read enough closes it. It
   * needs the memory of a few buffers, however long it is.
   *
   * @param from at most {@link #size}
   * @param length how many bytes will be read; what comes after them may be missing
   * @throws IOException when it cannot be read now, or was removed since it was found
   */
  InputStream read(long from, long length) throws IOException;

  /** A file of this machine, which the kernel can copy to a socket by itself. */
  record Local(Path path, long size) implements Source {

    @Override
    public InputStream read(long from, long length) throws IOException {
      return Channels.newInputStream(
          FileChannel.open(path, StandardOpenOption.READ).position(from));
    }
  }

  /** What lies elsewhere and comes over the network. */
  non-sealed interface Remote extends Source {

    /**
     * An address at which anybody can read the file for an hour at least, without this server; the
     * same when asked again within the hour. Empty where there are none. Does not block.
     *
     * @param contentType what the answer there says the file is
     * @param disposition the answer's {@code Content-Disposition}
     */
    Optional<URI> link(String contentType, String disposition);
  }
}
