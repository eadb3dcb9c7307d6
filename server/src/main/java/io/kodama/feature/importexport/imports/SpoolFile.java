package io.kodama.feature.importexport.imports;

import io.kodama.platform.runtime.ScratchFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sorted run of the {@link MessageSpool} in a temporary file. It has one segment per room, so
 * that different threads can read different rooms.
 */
final class SpoolFile implements AutoCloseable {

  private static final int BUFFER_BYTES = 1 << 16;

  /** The room, the number of messages and the length of the rest of the segment. */
  private static final int SEGMENT_HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES;

  /** The order and the length of the message. */
  private static final int ENTRY_HEADER_BYTES = Long.BYTES + Integer.BYTES;

  /** An encoded message with its sort keys. */
  @SuppressWarnings("ArrayRecordComponent") // entries are never compared
  record Entry(int room, long order, byte[] message) {}

  /** The messages of one room in one run. */
  interface Segment {

    /** Returns the number of unread messages. */
    int remaining();

    /** Returns the order of the next message, without reading the message. */
    long nextOrder();

    byte[] next() throws IOException;
  }

  private final FileChannel file;
  private long unreadFrom;
  private int nextRoom = -1;
  private int nextCount;
  private long nextLength;

  SpoolFile() throws IOException {
    file = ScratchFile.open();
  }

  /** Writes the sorted entries of each room, in ascending order of the rooms. Call it once. */
  void write(Iterable<List<Entry>> rooms) throws IOException {
    DataOutputStream out =
        new DataOutputStream(
            new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
    for (List<Entry> entries : rooms) {
      out.writeInt(entries.getFirst().room());
      out.writeInt(entries.size());
      out.writeLong(
          entries.stream().mapToLong(entry -> ENTRY_HEADER_BYTES + entry.message().length).sum());
      for (Entry entry : entries) {
        out.writeLong(entry.order());
        out.writeInt(entry.message().length);
        out.write(entry.message());
      }
    }
    out.flush();
    readHeader();
  }

  /** Returns null if the file has no message of the room. Ask for all rooms in ascending order. */
  @Nullable Segment take(int room) throws IOException {
    if (room != nextRoom) {
      return null;
    }
    Segment segment = new FileSegment(open(unreadFrom, nextLength), nextCount);
    unreadFrom += nextLength;
    readHeader();
    return segment;
  }

  private void readHeader() throws IOException {
    if (unreadFrom < file.size()) {
      DataInputStream header = open(unreadFrom, SEGMENT_HEADER_BYTES);
      nextRoom = header.readInt();
      nextCount = header.readInt();
      nextLength = header.readLong();
      unreadFrom += SEGMENT_HEADER_BYTES;
    }
  }

  /** Returns a stream with its own position in the file. */
  private DataInputStream open(long from, long length) {
    InputStream bytes =
        new InputStream() {
          private long position = from;

          @Override
          public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
          }

          @Override
          public int read(byte[] into, int offset, int maxBytes) throws IOException {
            int count =
                file.read(
                    ByteBuffer.wrap(into, offset, Math.min(maxBytes, BUFFER_BYTES)), position);
            position += Math.max(count, 0);
            return count;
          }
        };
    return new DataInputStream(
        new BufferedInputStream(bytes, (int) Math.min(length, BUFFER_BYTES)));
  }

  /** Reads only the sort key ahead, however long the messages are. */
  private static final class FileSegment implements Segment {

    private final DataInputStream in;
    private int remaining;
    private long nextOrder;

    FileSegment(DataInputStream in, int count) throws IOException {
      this.in = in;
      this.remaining = count;
      this.nextOrder = in.readLong();
    }

    @Override
    public int remaining() {
      return remaining;
    }

    @Override
    public long nextOrder() {
      return nextOrder;
    }

    @Override
    public byte[] next() throws IOException {
      byte[] message = new byte[in.readInt()];
      in.readFully(message);
      remaining--;
      if (remaining > 0) {
        nextOrder = in.readLong();
      }
      return message;
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
