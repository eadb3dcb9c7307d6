package io.kodama.platform.image;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Detects an animated PNG, WebP or AVIF from its header, without reading its frames. */
public final class AnimationHeader {

  private static final int WEBP_FLAGS_OFFSET = 20;
  private static final int WEBP_ANIMATION_FLAG = 0x02;
  private static final int MAX_PNG_CHUNKS = 1_000;

  private AnimationHeader() {}

  /** Returns false for all other files, and for a truncated header. */
  public static boolean isPresentIn(Path file) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      String head = readText(in, WEBP_FLAGS_OFFSET);
      if (head.startsWith("WEBPVP8X", 8)) {
        return (in.readByte() & WEBP_ANIMATION_FLAG) != 0;
      }
      return head.startsWith("PNG", 1) ? hasAnimationChunk(in) : head.startsWith("ftypavis", 4);
    } catch (EOFException e) {
      return false;
    }
  }

  /** The chunk counts only before the image data. */
  private static boolean hasAnimationChunk(RandomAccessFile png) throws IOException {
    png.seek(8);
    for (int i = 0; i < MAX_PNG_CHUNKS; i++) {
      long length = Integer.toUnsignedLong(png.readInt());
      String name = readText(png, 4);
      if (name.equals("acTL") || name.equals("IDAT")) {
        return name.equals("acTL");
      }
      png.seek(png.getFilePointer() + length + 4); // and the checksum
    }
    return false;
  }

  private static String readText(RandomAccessFile in, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
