package io.kodama.platform.media;

import java.nio.ByteBuffer;

/**
 * Adds up the sample durations of the first track of a fragmented MP4 file, whose header states no
 * duration. Browsers and screen recorders write such files. Not thread-safe.
 */
final class FragmentedMp4Duration {

  private long track = -1;
  private long timescale;
  private long trackDefault;
  private long fragmentDefault;
  private boolean isInTrack;
  private double ticks;

  /** Reads a box. Boxes must come in file order; a truncated one is ignored. */
  void accept(ByteBuffer box, String name) {
    try {
      switch (name) {
        case "tkhd" -> track = track < 0 ? afterTimes(box) : track;
        case "mdhd" -> timescale = timescale == 0 ? afterTimes(box) : timescale;
        case "trex" -> trackDefault = unsigned(box, 12) == track ? unsigned(box, 20) : trackDefault;
        case "tfhd" -> fragmentHeader(box);
        case "trun" -> ticks += isInTrack ? run(box) : 0;
        default -> {}
      }
    } catch (IndexOutOfBoundsException e) {
      isInTrack = false;
    }
  }

  double seconds() {
    return ticks / (double) timescale;
  }

  /** Returns the field after the creation and modification times, which version 1 widens. */
  private static long afterTimes(ByteBuffer box) {
    return unsigned(box, box.get(8) == 1 ? 28 : 20);
  }

  private void fragmentHeader(ByteBuffer box) {
    int flags = box.getInt(8);
    int duration = 16 + 8 * (flags & 1) + 2 * (flags & 2);
    isInTrack = unsigned(box, 12) == track;
    fragmentDefault = (flags & 8) == 0 ? trackDefault : unsigned(box, duration);
  }

  /** The flags state which fields the run and each of its samples have. */
  private double run(ByteBuffer box) {
    int flags = box.getInt(8);
    long samples = unsigned(box, 12);
    if ((flags & 0x100) == 0) {
      return (double) samples * (double) fragmentDefault;
    }
    long sum = 0;
    int at = 16 + 4 * Integer.bitCount(flags & 5);
    for (long i = 0; i < samples; i++, at += 4 * Integer.bitCount(flags & 0xF00)) {
      sum += unsigned(box, at);
    }
    return (double) sum;
  }

  private static long unsigned(ByteBuffer box, int at) {
    return box.getInt(at) & 0xFFFFFFFFL;
  }
}
