package io.kodama.platform.media;

/**
 * Reads the duration of a WebM or Matroska file (RFC 9559). Recordings made in a browser state no
 * duration; the timestamp of their last block is used instead.
 */
final class MatroskaDuration {

  static final String SIGNATURE = "\u001AE\u00DF\u00A3";

  private static final int SEGMENT = 0x18538067;
  private static final int INFO = 0x1549A966;
  private static final int TIMESTAMP_SCALE = 0x2AD7B1;
  private static final int DURATION = 0x4489;
  private static final int CLUSTER = 0x1F43B675;
  private static final int TIMESTAMP = 0xE7;
  private static final int BLOCK_GROUP = 0xA0;
  private static final int BLOCK = 0xA1;
  private static final int SIMPLE_BLOCK = 0xA3;

  private MatroskaDuration() {}

  /** Walks the elements in file order and steps into those that contain timing. */
  static double seconds(MediaBytes file) {
    long nanosPerTick = 1_000_000;
    double stated = 0;
    long cluster = 0;
    long last = 0;
    try {
      for (long at = 0; at < file.size(); ) {
        int idLength = numberLength(file, at);
        int sizeLength = numberLength(file, at + idLength);
        int id = (int) file.bigEndian(at, idLength);
        if (idLength > 4 || sizeLength > 8 || (id == CLUSTER && stated > 0)) {
          break;
        }
        long size = file.bigEndian(at + idLength, sizeLength) & ((1L << (7 * sizeLength)) - 1);
        int bytes = (int) Math.min(size, 8);
        at += idLength + sizeLength;
        switch (id) {
          case SEGMENT, INFO, CLUSTER, BLOCK_GROUP -> size = 0;
          case TIMESTAMP_SCALE -> nanosPerTick = file.bigEndian(at, bytes);
          case DURATION -> stated = floatingPoint(file.bigEndian(at, bytes), bytes);
          case TIMESTAMP -> cluster = file.bigEndian(at, bytes);
          case BLOCK, SIMPLE_BLOCK ->
              last =
                  Math.max(last, cluster + (short) file.bigEndian(at + numberLength(file, at), 2));
          default -> {}
        }
        at += size;
      }
    } catch (IndexOutOfBoundsException e) {
      // The recording was interrupted; the blocks before this one count.
    }
    return (stated > 0 ? stated : (double) last) * (nanosPerTick / 1e9);
  }

  /** The leading zero bits of a variable-length number state its length. */
  private static int numberLength(MediaBytes file, long at) {
    return Integer.numberOfLeadingZeros(file.byteAt(at)) - 23;
  }

  private static double floatingPoint(long bits, int bytes) {
    return bytes == 4 ? Float.intBitsToFloat((int) bits) : Double.longBitsToDouble(bits);
  }
}
