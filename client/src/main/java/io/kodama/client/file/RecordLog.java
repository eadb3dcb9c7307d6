package io.kodama.client.file;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only record file: eight magic bytes, then the length, CRC-32C and payload of each
 * record. A torn write at the end fails its checksum and is truncated on the next open; synced
 * records always precede it. Not thread-safe.
 *
 * <p>Uses {@link RandomAccessFile}, because a {@link FileChannel} closes for all threads when one
 * of them is interrupted.
 */
final class RecordLog implements AutoCloseable {

  static final int MAX_RECORD_BYTES = 1024 * 1024;

  private static final Logger LOG = LoggerFactory.getLogger(RecordLog.class);
  private static final int MAGIC_BYTES = 8;
  private static final int HEADER_BYTES = 8;

  private final Path file;
  private final byte[] magic;
  private final FileChannel lockFile;
  private RandomAccessFile log;
  private long end;
  private boolean broken;

  /**
   * Opens or creates the file and replays its records.
   *
   * @param kind the file's magic string of eight ASCII characters
   * @throws IllegalStateException if the file is already open or has a different format
   */
  RecordLog(Path file, String kind, Consumer<byte[]> replay) {
    this.file = file.toAbsolutePath();
    this.magic = kind.getBytes(StandardCharsets.US_ASCII);
    try {
      Files.createDirectories(directory());
      lockFile = lock();
      try {
        log = new RandomAccessFile(this.file.toFile(), "rw");
        verifyOrWriteMagic();
        end = MAGIC_BYTES + replay(replay);
        truncateTornTail();
      } catch (IOException | RuntimeException e) {
        lockFile.close();
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open " + file, e);
    }
  }

  private Path directory() {
    Path folder = file.getParent();
    return folder == null ? file : folder;
  }

  private FileChannel lock() throws IOException {
    FileChannel channel =
        FileChannel.open(
            file.resolveSibling(file.getFileName() + ".lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE);
    try {
      FileLock lock = channel.tryLock();
      if (lock != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      LOG.debug("{} is already open in this process", file);
    }
    channel.close();
    throw new IllegalStateException(file + " is in use");
  }

  /** Verifies the magic bytes. An incomplete prefix means that file creation was interrupted. */
  private void verifyOrWriteMagic() throws IOException {
    byte[] found = new byte[(int) Math.min(MAGIC_BYTES, log.length())];
    log.readFully(found);
    if (!Arrays.equals(found, 0, found.length, magic, 0, found.length)) {
      throw new IllegalStateException(file + " has an unexpected file format");
    }
    if (found.length < MAGIC_BYTES) {
      log.seek(0);
      log.write(magic);
      log.getFD().sync();
      syncDirectory();
    }
  }

  /** Replays the valid records and returns their total size in bytes. */
  private long replay(Consumer<byte[]> sink) throws IOException {
    long validBytes = 0;
    try (InputStream stream = Files.newInputStream(file);
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream))) {
      in.skipNBytes(MAGIC_BYTES);
      while (true) {
        int length = in.readInt();
        int crc = in.readInt();
        if (length < 1
            || length
                > MAX_RECORD_BYTES) { // a zero-filled hole would otherwise pass as empty records
          return validBytes;
        }
        byte[] record = new byte[length];
        in.readFully(record);
        if (crc != crc(record)) {
          return validBytes;
        }
        sink.accept(record);
        validBytes += HEADER_BYTES + length;
      }
    } catch (EOFException e) {
      return validBytes;
    }
  }

  private void truncateTornTail() throws IOException {
    long torn = log.length() - end;
    if (torn > 0) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .log("Truncating {} bytes of an incomplete record", torn);
      log.setLength(end);
      log.getFD().sync();
    }
  }

  /** Returns the file size in bytes. */
  long size() {
    return end;
  }

  /** Returns the size of a record on disk, including its header. */
  static int sizeOf(byte[] record) {
    return HEADER_BYTES + record.length;
  }

  /**
   * Appends a record, which survives a process crash.
   *
   * @param sync whether it must also survive a machine crash once this method returns
   */
  void append(byte[] record, boolean sync) {
    if (record.length < 1 || record.length > MAX_RECORD_BYTES) {
      throw new IllegalArgumentException("record too large: " + record.length + " bytes");
    }
    if (broken) {
      throw new IllegalStateException(
          file + " accepts no more writes because an earlier fsync failed");
    }
    byte[] bytes =
        ByteBuffer.allocate(sizeOf(record))
            .putInt(record.length)
            .putInt(crc(record))
            .put(record)
            .array();
    try {
      log.seek(end); // overwrite any partial data from a failed append
      log.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to " + file, e);
    }
    if (sync) {
      sync();
    }
    end += bytes.length;
  }

  /**
   * Syncs the file. After a failed sync its contents are unknown, so further appends are rejected.
   */
  private void sync() {
    try {
      log.getFD().sync();
    } catch (IOException e) {
      broken = true;
      throw new UncheckedIOException("cannot sync " + file, e);
    }
  }

  /**
   * Atomically replaces all records. After a crash, the file holds either the old or the new ones.
   */
  void rewrite(List<byte[]> records) {
    Path next = file.resolveSibling(file.getFileName() + ".new");
    try {
      long length = MAGIC_BYTES;
      try (FileOutputStream stream = new FileOutputStream(next.toFile());
          DataOutputStream out = new DataOutputStream(buffered(stream))) {
        out.write(magic);
        for (byte[] record : records) {
          out.writeInt(record.length);
          out.writeInt(crc(record));
          out.write(record);
          length += sizeOf(record);
        }
        out.flush();
        stream.getFD().sync();
      }
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      syncDirectory();
      RandomAccessFile old = log;
      log = new RandomAccessFile(file.toFile(), "rw");
      end = length;
      old.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot rewrite " + file, e);
    }
  }

  private static OutputStream buffered(OutputStream stream) {
    return new BufferedOutputStream(stream, 64 * 1024);
  }

  /** Makes a new directory entry durable. Systems that cannot sync a directory do not need it. */
  private void syncDirectory() {
    try (FileChannel folder = FileChannel.open(directory(), StandardOpenOption.READ)) {
      folder.force(true);
    } catch (IOException e) {
      LOG.debug("Failed to sync the directory of {}: {}", file, e.toString());
    }
  }

  private static int crc(byte[] record) {
    CRC32C crc = new CRC32C();
    crc.update(record);
    return (int) crc.getValue();
  }

  @Override
  public void close() {
    try (FileChannel lock = lockFile;
        RandomAccessFile closing = log) {
      if (lock.isOpen()) {
        closing.getFD().sync();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close " + file, e);
    }
  }
}
