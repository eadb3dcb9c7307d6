package io.kodama.platform.media;

/**
 * Reads the duration of audio and video files other than MP4 from their headers. Nothing is
 * decoded, and the cost is at most linear in the size of the file.
 */
final class MediaDurations {

  /** A longer duration is a placeholder or a damaged header. */
  private static final double MAX_SECONDS = 366 * 24 * 3600;

  private static final long UNKNOWN_SIZE = 0xFFFFFFFFL;
  private static final int OGG_HEADER = 27;
  private static final int MAX_OGG_STREAMS = 16;

  // the first four bytes of two GUIDs
  private static final String ASF_HEADER = "0&\u00B2u";
  private static final String ASF_FILE_PROPERTIES = "\u00A1\u00DC\u00AB\u008C";

  private MediaDurations() {}

  /** Returns the duration in milliseconds, or 0 if it is unknown. */
  static long millis(MediaBytes file) {
    try {
      return millis(seconds(file));
    } catch (IndexOutOfBoundsException e) {
      return 0; // a header is truncated
    }
  }

  /** Returns 0 for a value that cannot be a duration, such as the result of a division by 0. */
  static long millis(double seconds) {
    return seconds > 0 && seconds < MAX_SECONDS ? Math.max(1, Math.round(seconds * 1000)) : 0;
  }

  private static double seconds(MediaBytes file) {
    long start = afterId3(file);
    if (file.matches(8, "WAVE")) {
      return wav(file);
    } else if (file.matches(8, "AIFF") || file.matches(8, "AIFC")) {
      return aiff(file);
    } else if (file.matches(0, ".snd")) {
      return au(file);
    } else if (file.matches(0, "caff")) {
      return caf(file);
    } else if (file.matches(0, ASF_HEADER)) {
      return asf(file);
    } else if (file.matches(8, "AVI ") && file.matches(24, "avih")) {
      return file.littleEndian(32, 4) / 1e6 * file.littleEndian(48, 4);
    } else if (file.matches(start, "fLaC")) {
      return (double) (file.bigEndian(start + 21, 5) & 0xF_FFFF_FFFFL) / flacRate(file, start);
    } else if (file.matches(0, "OggS")) {
      return ogg(file);
    } else if (file.matches(0, EbmlElement.SIGNATURE)) {
      return MatroskaDuration.seconds(file);
    }
    return AudioFrameDuration.seconds(file, start);
  }

  /** ID3v2 tags have a length of four 7-bit digits and may be followed by padding. */
  private static long afterId3(MediaBytes file) {
    long at = 0;
    while (file.matches(at, "ID3")) {
      long length = 0;
      for (int i = 6; i < 10; i++) {
        length = (length << 7) | (file.byteAt(at + i) & 0x7F);
      }
      boolean hasFooter = (file.byteAt(at + 5) & 0x10) != 0;
      at += length + (hasFooter ? 20 : 10);
      while (file.matches(at, "\0")) {
        at++;
      }
    }
    return at;
  }

  /** RIFF or RF64. A recorder that writes to a pipe leaves the length of the data open. */
  private static double wav(MediaBytes file) {
    long format = -1;
    long samples = 0;
    for (long at = 12; ; ) {
      long length = file.littleEndian(at + 4, 4);
      long content = at + 8;
      if (file.matches(at, "fmt ")) {
        format = content;
      } else if (file.matches(at, "fact")) {
        samples = file.littleEndian(content, 4);
      } else if (file.matches(at, "data") && format >= 0) {
        long rest = file.size() - content;
        boolean isComplete = length > 0 && length != UNKNOWN_SIZE && length <= rest;
        long rate = file.littleEndian(format + 4, 4);
        long bytesPerSecond = file.littleEndian(format + 8, 4);
        boolean isCompressed = bytesPerSecond != rate * file.littleEndian(format + 12, 2);
        return isCompressed && isComplete && samples > 0
            ? (double) samples / rate
            : (double) (isComplete ? length : rest) / bytesPerSecond;
      }
      at = content + length + (length & 1);
    }
  }

  private static double aiff(MediaBytes file) {
    long at = 12;
    while (!file.matches(at, "COMM")) {
      long length = file.bigEndian(at + 4, 4);
      at += 8 + length + (length & 1);
    }
    // The sample rate is an 80-bit floating-point number.
    int exponent = (int) file.bigEndian(at + 16, 2) - 16_383 - 31;
    double rate = Math.scalb((double) file.bigEndian(at + 18, 4), exponent);
    int samplesPerFrame = file.matches(8, "AIFC") && file.matches(at + 26, "ima4") ? 64 : 1;
    return file.bigEndian(at + 10, 4) * samplesPerFrame / rate;
  }

  private static double au(MediaBytes file) {
    long length = Math.min(file.bigEndian(8, 4), file.size() - file.bigEndian(4, 4));
    int sampleBytes =
        switch ((int) file.bigEndian(12, 4)) {
          case 1, 2, 27 -> 1;
          case 3 -> 2;
          case 4 -> 3;
          case 5, 6 -> 4;
          case 7 -> 8;
          default -> 0;
        };
    return (double) length / sampleBytes / file.bigEndian(16, 4) / file.bigEndian(20, 4);
  }

  /** A packet table counts the frames. Without one, all packets have the same size. */
  private static double caf(MediaBytes file) {
    double rate = Double.longBitsToDouble(file.bigEndian(20, 8));
    double seconds = 0;
    for (long at = 8; at + 12 <= file.size(); ) {
      long rest = file.size() - at - 12;
      long stated = file.bigEndian(at + 4, 8);
      long length = stated < 0 || stated > rest ? rest : stated;
      if (file.matches(at, "pakt")) {
        return file.bigEndian(at + 20, 8) / rate;
      } else if (file.matches(at, "data")) {
        seconds = (length - 4) / rate * file.bigEndian(40, 4) / file.bigEndian(36, 4);
      }
      at += 12 + length;
    }
    return seconds;
  }

  /** WMA and WMV state a play duration in units of 100 ns, including a preroll in milliseconds. */
  private static double asf(MediaBytes file) {
    long at = 30;
    while (!file.matches(at, ASF_FILE_PROPERTIES)) {
      at += Math.max(24, file.littleEndian(at + 16, 4));
    }
    return file.littleEndian(at + 64, 8) / 1e7 - file.littleEndian(at + 80, 8) / 1e3;
  }

  private static long flacRate(MediaBytes file, long signature) {
    return file.bigEndian(signature + 18, 3) >> 4;
  }

  /** The first pages start one stream each. The duration is that of the first audio stream. */
  private static double ogg(MediaBytes file) {
    long page = 0;
    for (int i = 0; i < MAX_OGG_STREAMS; i++, page = nextOggPage(file, page)) {
      long packet = firstOggPacket(file, page);
      if (file.matches(packet, "OpusHead")) {
        return (lastPosition(file, page) - file.littleEndian(packet + 10, 2)) / 48_000;
      } else if (file.matches(packet, "\1vorbis")) {
        return lastPosition(file, page) / file.littleEndian(packet + 12, 4);
      } else if (file.matches(packet, "Speex   ")) {
        return lastPosition(file, page) / file.littleEndian(packet + 36, 4);
      } else if (file.matches(packet, "\177FLAC")) {
        return lastPosition(file, page) / flacRate(file, packet + 9);
      }
    }
    return 0;
  }

  /** Returns the highest granule position, in samples, of the stream that this page starts. */
  private static double lastPosition(MediaBytes file, long first) {
    long stream = file.littleEndian(first + 14, 4);
    long position = 0;
    for (long page = first; isWholePage(file, page); page = nextOggPage(file, page)) {
      if (file.littleEndian(page + 14, 4) == stream) {
        position = Math.max(position, file.littleEndian(page + 6, 8));
      }
    }
    return (double) position;
  }

  private static boolean isWholePage(MediaBytes file, long page) {
    return page + OGG_HEADER <= file.size()
        && file.matches(page, "OggS")
        && firstOggPacket(file, page) <= file.size()
        && nextOggPage(file, page) <= file.size();
  }

  static long firstOggPacket(MediaBytes file, long page) {
    return page + OGG_HEADER + file.byteAt(page + 26);
  }

  static long nextOggPage(MediaBytes file, long page) {
    int segments = file.byteAt(page + 26);
    long next = page + OGG_HEADER + segments;
    for (int i = 0; i < segments; i++) {
      next += file.byteAt(page + OGG_HEADER + i);
    }
    return next;
  }
}
