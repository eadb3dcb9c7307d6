package io.kodama.platform.media;

import org.jspecify.annotations.Nullable;

/**
 * Adds up the frames of formats that state no duration: MPEG audio (MP3), AAC in ADTS, and AMR.
 * Counting frames is also correct for a variable bit rate.
 */
final class AudioFrameDuration {

  /** In kbit/s: MPEG-1 layers I, II and III, then MPEG-2 layer I and layers II and III. */
  private static final int[][] BIT_RATES = {
    {0, 32, 64, 96, 128, 160, 192, 224, 256, 288, 320, 352, 384, 416, 448, 0},
    {0, 32, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320, 384, 0},
    {0, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320, 0},
    {0, 32, 48, 56, 64, 80, 96, 112, 128, 144, 160, 176, 192, 224, 256, 0},
    {0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160, 0}
  };

  private static final int[] MPEG_RATES = {44_100, 48_000, 32_000, 0};
  private static final int[] AAC_RATES = {
    96_000, 88_200, 64_000, 48_000, 44_100, 32_000, 24_000, 22_050, 16_000, 12_000, 11_025, 8_000,
    7_350, 0, 0, 0
  };

  /** Frame lengths by frame type (RFC 4867, section 5). Each frame lasts 20 ms. */
  private static final int[] AMR = {13, 14, 16, 18, 20, 21, 27, 32, 6, 1, 1, 1, 1, 1, 1, 1};

  private static final int[] AMR_WB = {18, 24, 33, 37, 41, 47, 51, 59, 61, 6, 1, 1, 1, 1, 1, 1};

  private static final int HEADER = 7;

  /** How far the next frame is looked for after damaged bytes or a tag. */
  private static final int MAX_GAP = 64 * 1024;

  private record Frame(int length, double seconds) {}

  private AudioFrameDuration() {}

  /** Returns 0 if no frame begins at the start position. */
  static double seconds(MediaBytes file, long start) {
    if (file.matches(0, "#!AMR\n")) {
      return amr(file, 6, AMR);
    } else if (file.matches(0, "#!AMR-WB\n")) {
      return amr(file, 9, AMR_WB);
    }
    Frame first = frame(file, start);
    if (first == null) {
      return 0;
    }
    double seconds = isSummary(file, start) ? -first.seconds() : 0;
    int gap = 0;
    for (long at = start; at < file.size() && gap < MAX_GAP; ) {
      Frame frame = frame(file, at);
      // After a gap, a header counts only if another one follows it.
      if (frame == null || (gap > 0 && frame(file, at + frame.length()) == null)) {
        gap++;
        at++;
      } else {
        gap = 0;
        seconds += frame.seconds();
        at += frame.length();
      }
    }
    return seconds;
  }

  /** Encoders put their summary into a first frame that is not played. */
  private static boolean isSummary(MediaBytes file, long frame) {
    for (int offset : new int[] {13, 21, 36}) {
      if (file.matches(frame + offset, "Xing") || file.matches(frame + offset, "Info")) {
        return true;
      }
    }
    return false;
  }

  private static double amr(MediaBytes file, long start, int[] lengths) {
    long frames = 0;
    for (long at = start; at < file.size(); at += lengths[(file.byteAt(at) >> 3) & 0xF]) {
      frames++;
    }
    return frames * 0.02;
  }

  private static @Nullable Frame frame(MediaBytes file, long at) {
    if (at + HEADER > file.size() || file.byteAt(at) != 0xFF || file.byteAt(at + 1) < 0xE0) {
      return null;
    }
    return (file.byteAt(at + 1) & 0xF6) == 0xF0 ? aac(file, at) : mpeg(file, at);
  }

  private static @Nullable Frame aac(MediaBytes file, long at) {
    int rate = AAC_RATES[(file.byteAt(at + 2) >> 2) & 0xF];
    int length = (int) (file.bigEndian(at + 3, 3) >> 5) & 0x1FFF;
    int blocks = (file.byteAt(at + 6) & 3) + 1;
    return rate == 0 || length < HEADER ? null : new Frame(length, 1024.0 * blocks / rate);
  }

  private static @Nullable Frame mpeg(MediaBytes file, long at) {
    int version = (file.byteAt(at + 1) >> 3) & 3; // 3 is MPEG-1, 2 is MPEG-2, 0 is MPEG-2.5
    int layer = 4 - ((file.byteAt(at + 1) >> 1) & 3);
    if (version == 1 || layer == 4) {
      return null;
    }
    int table = version == 3 ? layer - 1 : layer == 1 ? 3 : 4;
    int bitRate = 1000 * BIT_RATES[table][file.byteAt(at + 2) >> 4];
    int rate =
        MPEG_RATES[(file.byteAt(at + 2) >> 2) & 3] >> (version == 3 ? 0 : version == 2 ? 1 : 2);
    if (bitRate == 0 || rate == 0) {
      return null;
    }
    int samples = layer == 1 ? 384 : layer == 3 && version != 3 ? 576 : 1152;
    int slot = layer == 1 ? 4 : 1;
    int padding = (file.byteAt(at + 2) >> 1) & 1;
    return new Frame(
        (samples / 8 / slot * bitRate / rate + padding) * slot, (double) samples / rate);
  }
}
