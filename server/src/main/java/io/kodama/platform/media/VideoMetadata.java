package io.kodama.platform.media;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;

/**
 * The dimensions and duration of a video or audio file. Unknown values are 0.
 *
 * @param width in pixels, after applying the camera's rotation
 */
public record VideoMetadata(int width, int height, long durationMs) {

  private static final int MAX_SIDE = 100_000;

  /**
   * Reads the dimensions of an MP4 or QuickTime file, and the duration of these and of WebM,
   * Matroska, Ogg, MP3, AAC, FLAC, WAV, AIFF, AU, CAF, AMR, ASF and AVI files. Never throws because
   * of the content.
   */
  public static VideoMetadata of(Path file) throws IOException {
    try (Arena arena = Arena.ofConfined();
        FileChannel channel = FileChannel.open(file)) {
      MediaBytes bytes = new MediaBytes(channel.map(MapMode.READ_ONLY, 0, channel.size(), arena));
      long durationMs = MediaDurations.millis(bytes);
      return durationMs > 0 ? new VideoMetadata(0, 0, durationMs) : Mp4Boxes.readMetadata(bytes);
    }
  }

  /** Collects the values from MP4 boxes, whose fields are wider from version 1 on. */
  static final class Builder {

    private int width;
    private int height;
    private long durationMs;

    /** Reads the duration from {@code mvhd}. */
    void readMovieHeader(ByteBuffer atom) {
      boolean wide = atom.limit() > 8 && atom.get(8) == 1;
      if (atom.limit() < (wide ? 40 : 28)) {
        return;
      }
      long scale = atom.getInt(wide ? 28 : 20) & 0xFFFFFFFFL;
      long duration = wide ? atom.getLong(32) : atom.getInt(24) & 0xFFFFFFFFL;
      boolean isUnknown = !wide && duration == 0xFFFFFFFFL;
      if (!isUnknown && scale > 0 && duration > 0 && duration < Long.MAX_VALUE / 1000) {
        durationMs = duration * 1000 / scale;
      }
    }

    /**
     * Reads {@code tkhd}, whose last 44 bytes are a matrix of nine numbers, the width and the
     * height.
     */
    void readTrackHeader(ByteBuffer atom) {
      int matrix = atom.limit() - 44;
      if (matrix < 8) {
        return;
      }
      int trackWidth = atom.getShort(atom.limit() - 8) & 0xFFFF;
      int trackHeight = atom.getShort(atom.limit() - 4) & 0xFFFF;
      boolean isRotated = atom.getInt(matrix) == 0 && atom.getInt(matrix + 4) != 0;
      if (trackWidth > width && trackWidth <= MAX_SIDE && trackHeight > 0) {
        width = isRotated ? trackHeight : trackWidth;
        height = isRotated ? trackWidth : trackHeight;
      }
    }

    VideoMetadata build() {
      return new VideoMetadata(width, height, durationMs);
    }
  }
}
