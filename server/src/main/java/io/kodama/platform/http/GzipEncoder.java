package io.kodama.platform.http;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Writes the gzip format (RFC 1952) with pooled deflaters. A {@code GZIPOutputStream} would
 * allocate 256 KiB of native memory for each response. Thread-safe.
 */
final class GzipEncoder {

  private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, -1};
  private static final int TRAILER_BYTES = 8;

  /** Further concurrent callers use a deflater once. */
  private static final Queue<Deflater> IDLE = new ArrayBlockingQueue<>(4);

  private GzipEncoder() {}

  static byte[] encode(byte[] text) {
    Deflater pooled = IDLE.poll();
    Deflater deflater = pooled == null ? new Deflater(Deflater.BEST_SPEED, true) : pooled;
    try {
      return encode(text, deflater);
    } finally {
      deflater.reset();
      if (!IDLE.offer(deflater)) {
        deflater.end();
      }
    }
  }

  private static byte[] encode(byte[] text, Deflater deflater) {
    byte[] output = Arrays.copyOf(HEADER, HEADER.length + text.length / 2);
    int length = HEADER.length;
    deflater.setInput(text);
    deflater.finish();
    while (!deflater.finished()) {
      if (length == output.length) {
        output = Arrays.copyOf(output, 2 * length);
      }
      length += deflater.deflate(output, length, output.length - length);
    }
    CRC32 checksum = new CRC32();
    checksum.update(text);
    return ByteBuffer.allocate(length + TRAILER_BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(output, 0, length)
        .putInt((int) checksum.getValue())
        .putInt(text.length)
        .array();
  }
}
