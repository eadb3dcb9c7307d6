package io.kodama.platform.http;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Writes the gzip format (RFC 1952) with pooled deflaters. A {@code GZIPOutputStream} would
 * allocate 256 KiB of native memory for each response. Thread-safe.
 *
 * <p>The last bytes of a text, its tail, can stay uncompressed in the final block. They can then be
 * replaced without compressing the text again.
 */
public final class GzipEncoder {

  private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, -1};

  /** The first byte of a final, uncompressed block (RFC 1951, section 3.2.4). */
  private static final byte FINAL_STORED_BLOCK = 1;

  /** The header of that block, and the checksum and length that follow it. */
  private static final int END_BYTES = 5 + 8;

  private static final int CRC_POLYNOMIAL = 0xEDB88320;

  /** Further concurrent callers use a deflater once. */
  private static final Queue<Deflater> IDLE = new ArrayBlockingQueue<>(4);

  private GzipEncoder() {}

  static byte[] encode(byte[] text) {
    BodyBuffer buffer = new BodyBuffer();
    try {
      buffer.write(text);
      return encode(buffer, 0);
    } finally {
      buffer.release();
    }
  }

  /**
   * @param tailBytes the length of the tail, up to 65,535
   */
  public static byte[] encode(BodyBuffer text, int tailBytes) {
    Deflater pooled = IDLE.poll();
    Deflater deflater = pooled == null ? new Deflater(Deflater.BEST_SPEED, true) : pooled;
    BodyBuffer output = new BodyBuffer();
    try {
      int headBytes = text.size() - tailBytes;
      CRC32 checksum = new CRC32();
      output.write(HEADER);
      text.forEachSegment(
          headBytes,
          (segment, length) -> {
            checksum.update(segment, 0, length);
            deflater.setInput(segment, 0, length);
            output.drain(deflater, Deflater.NO_FLUSH);
          });
      output.drain(deflater, Deflater.SYNC_FLUSH); // ends the output at a byte boundary
      byte[] tail = text.copyOfRange(headBytes, text.size());
      output.write(end(tail, (int) checksum.getValue(), headBytes));
      return output.toByteArray();
    } finally {
      output.release();
      deflater.reset();
      if (!IDLE.offer(deflater)) {
        deflater.end();
      }
    }
  }

  /** Returns a copy of the result of {@link #encode(BodyBuffer, int)} with another tail. */
  public static byte[] replaceTail(byte[] encoded, int tailBytes, byte[] tail) {
    ByteBuffer old = ByteBuffer.wrap(encoded).order(ByteOrder.LITTLE_ENDIAN);
    int trailer = encoded.length - 2 * Integer.BYTES;
    int checksum = old.getInt(trailer);
    for (int i = 1; i <= tailBytes; i++) {
      checksum = removeFromChecksum(checksum, encoded[trailer - i]);
    }
    int kept = encoded.length - END_BYTES - tailBytes;
    return ByteBuffer.allocate(kept + END_BYTES + tail.length)
        .put(encoded, 0, kept)
        .put(end(tail, checksum, old.getInt(trailer + Integer.BYTES) - tailBytes))
        .array();
  }

  /** Returns the final block and the trailer. */
  private static byte[] end(byte[] tail, int headChecksum, int headBytes) {
    int checksum = headChecksum;
    for (byte value : tail) {
      checksum = addToChecksum(checksum, value);
    }
    return ByteBuffer.allocate(END_BYTES + tail.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(FINAL_STORED_BLOCK)
        .putShort((short) tail.length)
        .putShort((short) ~tail.length)
        .put(tail)
        .putInt(checksum)
        .putInt(headBytes + tail.length)
        .array();
  }

  /** {@link CRC32} cannot continue from a given checksum. */
  private static int addToChecksum(int checksum, byte value) {
    int state = ~checksum ^ Byte.toUnsignedInt(value);
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      state = (state & 1) == 0 ? state >>> 1 : (state >>> 1) ^ CRC_POLYNOMIAL;
    }
    return ~state;
  }

  /** Undoes {@link #addToChecksum}. Only the polynomial can have set the highest bit. */
  private static int removeFromChecksum(int checksum, byte value) {
    int state = ~checksum;
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      state = state >= 0 ? state << 1 : ((state ^ CRC_POLYNOMIAL) << 1) | 1;
    }
    return ~(state ^ Byte.toUnsignedInt(value));
  }
}
