package io.kodama.platform.media;

/**
 * Reads the duration of a WebM or Matroska file (RFC 9559). Recordings made in a browser state no
 * duration; the timestamp of their last block is used instead.
 */
final class MatroskaDuration {

  private static final int INFO = 0x1549A966;
  private static final int TIMESTAMP_SCALE = 0x2AD7B1;
  private static final int DURATION = 0x4489;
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
        EbmlElement element = EbmlElement.at(file, at);
        if (element.id() == EbmlElement.CLUSTER && stated > 0) {
          break;
        }
        at = element.end();
        switch (element.id()) {
          case EbmlElement.SEGMENT, INFO, EbmlElement.CLUSTER, BLOCK_GROUP ->
              at = element.content();
          case TIMESTAMP_SCALE -> nanosPerTick = element.number(file);
          case DURATION -> stated = floatingPoint(element.number(file), element.size());
          case TIMESTAMP -> cluster = element.number(file);
          case BLOCK, SIMPLE_BLOCK -> {
            long afterTrack = element.content() + EbmlElement.numberLength(file, element.content());
            last = Math.max(last, cluster + (short) file.bigEndian(afterTrack, 2));
          }
          default -> {}
        }
      }
    } catch (IndexOutOfBoundsException e) {
      // The recording was interrupted; the blocks before this one count.
    }
    return (stated > 0 ? stated : (double) last) * (nanosPerTick / 1e9);
  }

  private static double floatingPoint(long bits, long bytes) {
    return bytes == 4 ? Float.intBitsToFloat((int) bits) : Double.longBitsToDouble(bits);
  }
}
