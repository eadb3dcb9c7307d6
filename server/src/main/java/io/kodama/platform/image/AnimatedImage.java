package io.kodama.platform.image;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * An animated image reduced to its frames. Its chunks are copied one by one, omitting those that
 * are not displayed (comments, Exif, XMP and any other data). Supports GIF (89a), PNG with {@code
 * acTL}, and WebP with {@code ANIM}.
 *
 * @param width the maximum width of the canvas and all frames
 */
record AnimatedImage(ByteBuffer bytes, int width, int height) {

  private static final Set<String> PNG_CHUNKS =
      Set.of(
          "IHDR", "PLTE", "tRNS", "sRGB", "gAMA", "cHRM", "acTL", "fcTL", "fdAT", "IDAT", "IEND");

  private static final Set<String> WEBP_CHUNKS =
      Set.of("VP8X", "ANIM", "ANMF", "VP8 ", "VP8L", "ALPH");

  /** The flags in the first byte of {@code VP8X} for Exif, XMP and a colour profile. */
  private static final int METADATA_FLAGS = 0x08 | 0x04 | 0x20;

  private static final int GIF_EXTENSION = 0x21;
  private static final int GIF_FRAME = 0x2C;
  private static final int GIF_END = 0x3B;
  private static final int GIF_CONTROL = 0xF9;
  private static final int GIF_APPLICATION = 0xFF;

  /** The application extensions that set the loop count. No other affects display. */
  private static final Set<String> GIF_LOOPS = Set.of("NETSCAPE2.0", "ANIMEXTS1.0");

  /**
   * Returns empty for a still image.
   *
   * @throws IOException if the image is corrupt
   * @throws RuntimeException if it is truncated
   */
  static Optional<AnimatedImage> of(byte[] bytes, ImageFormat format) throws IOException {
    return switch (format) {
      case PNG -> png(ByteBuffer.wrap(bytes));
      case GIF -> gif(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN));
      case WEBP -> webp(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN));
      case JPEG -> Optional.empty();
    };
  }

  private static Optional<AnimatedImage> png(ByteBuffer in) throws IOException {
    ChunkCopier out = new ChunkCopier(in);
    out.copy(0, 8);
    boolean isAnimated = false;
    String name = "";
    while (!name.equals("IEND")) {
      int from = in.position();
      int length = in.getInt();
      name = name(in);
      isAnimated |= name.equals("acTL");
      out.copyIf(PNG_CHUNKS.contains(name), from, Math.addExact(length, 12));
    }
    return isAnimated ? Optional.of(out.toImage(in.getInt(16), in.getInt(20))) : Optional.empty();
  }

  private static Optional<AnimatedImage> webp(ByteBuffer in) throws IOException {
    ChunkCopier out = new ChunkCopier(in);
    out.copy(0, 12);
    boolean isAnimated = false;
    int width = 0;
    int height = 0;
    while (in.remaining() >= 8) {
      int from = in.position();
      String name = name(in);
      int length = in.getInt();
      isAnimated |= name.equals("ANIM");
      if (from == 12 && name.equals("VP8X")) {
        width = 1 + (in.getInt(from + 12) & 0xFFFFFF);
        height = 1 + (in.getInt(from + 14) >>> 8);
      }
      boolean isOdd = length % 2 == 1 && from + 8 + length < in.limit();
      out.copyIf(WEBP_CHUNKS.contains(name), from, Math.addExact(length, isOdd ? 9 : 8));
    }
    if (!isAnimated) {
      return Optional.empty();
    }
    if (width == 0) {
      throw new IOException("an animated WebP must start with its canvas size");
    }
    AnimatedImage animated = out.toImage(width, height);
    ByteBuffer whole =
        ByteBuffer.allocate(animated.bytes.remaining()).order(ByteOrder.LITTLE_ENDIAN);
    whole.put(animated.bytes).flip();
    whole.putInt(4, whole.limit() - 8);
    whole.put(20, (byte) (whole.get(20) & ~METADATA_FLAGS));
    return Optional.of(new AnimatedImage(whole.asReadOnlyBuffer(), width, height));
  }

  private static Optional<AnimatedImage> gif(ByteBuffer in) throws IOException {
    ChunkCopier out = new ChunkCopier(in);
    int width = Short.toUnsignedInt(in.getShort(6));
    int height = Short.toUnsignedInt(in.getShort(8));
    out.copy(0, 13 + paletteBytes(in.get(10)));
    int frames = 0;
    while (in.hasRemaining()) {
      int from = in.position();
      int kind = Byte.toUnsignedInt(in.get());
      if (kind == GIF_END) {
        break;
      }
      boolean keep;
      if (kind == GIF_FRAME) {
        frames++;
        width = Math.max(width, edge(in, from + 1));
        height = Math.max(height, edge(in, from + 3));
        in.position(from + 11 + paletteBytes(in.get(from + 9))); // after the minimum LZW code size
        keep = true;
      } else if (kind == GIF_EXTENSION) {
        keep = affectsDisplay(in, Byte.toUnsignedInt(in.get()));
      } else {
        throw new IOException("unknown GIF block type " + kind);
      }
      skipBlocks(in);
      int length = in.position() - from;
      out.copyIf(keep, from, length);
    }
    out.end(GIF_END);
    return frames > 1 ? Optional.of(out.toImage(width, height)) : Optional.empty();
  }

  /** Returns the right or bottom edge of a frame, in pixels. */
  private static int edge(ByteBuffer in, int at) {
    return Short.toUnsignedInt(in.getShort(at)) + Short.toUnsignedInt(in.getShort(at + 4));
  }

  private static boolean affectsDisplay(ByteBuffer in, int label) {
    if (label != GIF_APPLICATION) {
      return label == GIF_CONTROL;
    }
    byte[] name = new byte[Byte.toUnsignedInt(in.get(in.position()))];
    in.get(in.position() + 1, name);
    return GIF_LOOPS.contains(new String(name, StandardCharsets.ISO_8859_1));
  }

  private static void skipBlocks(ByteBuffer in) {
    int length = Byte.toUnsignedInt(in.get());
    while (length > 0) {
      in.position(in.position() + length);
      length = Byte.toUnsignedInt(in.get());
    }
  }

  /** Returns the size of the colour table in bytes. */
  private static int paletteBytes(byte flags) {
    return (flags & 0x80) == 0 ? 0 : 3 << ((flags & 7) + 1);
  }

  private static String name(ByteBuffer in) {
    byte[] name = new byte[4];
    in.get(name);
    return new String(name, StandardCharsets.ISO_8859_1);
  }

  /** Copies selected chunks of a file. */
  private static final class ChunkCopier {

    private final ByteBuffer in;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    ChunkCopier(ByteBuffer in) {
      this.in = in;
    }

    void copy(int from, int length) throws IOException {
      copyIf(true, from, length);
    }

    /** Advances past the chunk, whether or not it is copied. */
    void copyIf(boolean isKept, int from, int length) throws IOException {
      if (length <= 0 || length > in.limit() - from) {
        throw new IOException("a chunk extends past the end of the file");
      }
      byte[] part = new byte[length];
      in.position(from).get(part);
      if (isKept) {
        kept.write(part);
      }
    }

    void end(int mark) {
      kept.write(mark);
    }

    AnimatedImage toImage(int width, int height) {
      return new AnimatedImage(
          ByteBuffer.wrap(kept.toByteArray()).asReadOnlyBuffer(), width, height);
    }
  }
}
