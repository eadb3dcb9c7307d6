package io.kodama.feature.importexport.imports;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;

/**
 * Reads untrusted zip files: bounds their directory and expansion, and verifies their checksums.
 */
final class BoundedZip {

  /** Deflate cannot exceed 1,032 to 1, so only overlapping entries and the like reach this. */
  static final int MAX_RATIO = 1_100;

  /** The other methods are obsolete, or need libraries that Kodama does not ship. */
  private static final Set<Integer> METHODS =
      Set.of(
          ZipMethod.STORED.getCode(),
          ZipMethod.DEFLATED.getCode(),
          ZipMethod.ENHANCED_DEFLATED.getCode(),
          ZipMethod.BZIP2.getCode());

  private BoundedZip() {}

  /**
   * @param budget for the directory, which is held in memory
   */
  static ZipFile open(Path file, MemoryBudget budget) throws IOException {
    MeteredChannel channel = new MeteredChannel(Files.newByteChannel(file), budget);
    try {
      ZipFile zip =
          ZipFile.builder().setSeekableByteChannel(channel).setIgnoreLocalFileHeader(true).get();
      channel.isReadingDirectory = false;
      check(zip, channel.size());
      return zip;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static void check(ZipFile zip, long size) throws ZipException {
    long left = MAX_RATIO * size;
    for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
      if (!METHODS.contains(entry.getMethod()) || !zip.canReadEntryData(entry)) {
        throw new ZipException(
            "it is encrypted or uses an unsupported compression method; repack it with Deflate");
      }
      if (entry.getSize() < 0 || entry.getSize() > left) {
        throw new ImportLimitException(
            "The zip expands to more than %,d times its size. Repack it with an ordinary zip tool."
                .formatted(MAX_RATIO));
      }
      left -= entry.getSize();
    }
  }

  /** The stream fails if the content exceeds its declared size or has the wrong checksum. */
  static InputStream read(ZipFile zip, ZipArchiveEntry entry) throws IOException {
    return new CheckedInputStream(zip.getInputStream(entry), new CRC32()) {
      private long left = entry.getSize();

      @Override
      public int read() throws IOException {
        int value = super.read();
        verify(value < 0 ? -1 : 1);
        return value;
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        int count = super.read(into, offset, length);
        verify(count);
        return count;
      }

      private void verify(int count) throws ZipException {
        left -= Math.max(count, 0);
        if (left < 0 || (count < 0 && getChecksum().getValue() != entry.getCrc())) {
          throw new ZipException(
              entry.getName() + " in the zip is damaged: its size or checksum is wrong");
        }
      }
    };
  }

  /**
   * Charges the budget while the library reads the directory. The entry count in a zip's trailer
   * cannot be trusted, and the library ignores it.
   */
  private static final class MeteredChannel implements SeekableByteChannel {

    /** The objects of one entry, which the library reads in at least two calls. */
    private static final int PER_READ = 100;

    /** A name is kept raw and decoded, and is copied into maps. */
    private static final int PER_BYTE = 3;

    private final SeekableByteChannel file;
    private final MemoryBudget budget;
    private boolean isReadingDirectory = true;

    MeteredChannel(SeekableByteChannel file, MemoryBudget budget) {
      this.file = file;
      this.budget = budget;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
      if (isReadingDirectory) {
        budget.chargeBytes(PER_READ + (long) PER_BYTE * into.remaining());
      }
      return file.read(into);
    }

    @Override
    public long position() throws IOException {
      return file.position();
    }

    @Override
    public SeekableByteChannel position(long position) throws IOException {
      file.position(position);
      return this;
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public int write(ByteBuffer from) {
      throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long size) {
      throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
      return file.isOpen();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
