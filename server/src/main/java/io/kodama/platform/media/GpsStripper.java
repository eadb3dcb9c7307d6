package io.kodama.platform.media;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32;

/**
 * Removes GPS locations from images and videos in place. All other bytes and the file length are
 * unchanged; nothing is re-encoded.
 *
 * <p>An image stores its location in Exif (an embedded TIFF) and in XMP (text). A file can contain
 * several of each: for the image, its thumbnail, and another image appended at the end. All are
 * found by their signatures, wherever they occur.
 */
public final class GpsStripper {

  private static final byte[] EXIF = "Exif\0\0".getBytes(StandardCharsets.ISO_8859_1);
  private static final byte[] MOVIE = "moov".getBytes(StandardCharsets.ISO_8859_1);
  private static final byte[] MOVIE_HEADER = "mvhd".getBytes(StandardCharsets.ISO_8859_1);
  private static final byte[] PNG = "\u0089PNG\r\n\u001a\n".getBytes(StandardCharsets.ISO_8859_1);
  private static final byte[] RIFF = "RIFF".getBytes(StandardCharsets.ISO_8859_1);

  // PNG chunk types: eXIf, tEXt, zTXt, iTXt
  private static final int EXIF_CHUNK = 0x65584966;
  private static final int TEXT = 0x74455874;
  private static final int COMPRESSED_TEXT = 0x7A545874;
  private static final int INTERNATIONAL_TEXT = 0x69545874;

  /** Leaves room to add an offset to any position. */
  private static final int MAX_IMAGE_BYTES = Integer.MAX_VALUE - 1024;

  private GpsStripper() {}

  /**
   * @param type the media type detected by {@link ContentType}
   * @return true if anything was removed
   */
  public static boolean strip(Path file, String type) throws IOException {
    boolean isImage = ContentType.isImage(type);
    if (!isImage && !ContentType.isVideo(type) && !type.equals("audio/mp4")) {
      return false;
    }
    try (Arena arena = Arena.ofConfined();
        FileChannel channel =
            FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      long size = channel.size();
      if (size == 0 || (isImage && size > MAX_IMAGE_BYTES)) {
        return false;
      }
      MemorySegment bytes = channel.map(MapMode.READ_WRITE, 0, size, arena);
      ScrubBudget budget = new ScrubBudget(size);
      boolean found =
          isImage
              ? stripImage(bytes.asByteBuffer(), budget)
              : Mp4Boxes.stripGps(new MediaBytes(bytes), budget);
      if (found) {
        bytes.force();
      }
      return found;
    }
  }

  private static boolean stripImage(ByteBuffer bytes, ScrubBudget budget) {
    if (startsWith(bytes, 0, PNG)) {
      return stripPng(bytes, budget);
    }
    boolean found = TiffGpsStripper.strip(bytes, 0, budget);
    found |= stripWebp(bytes, budget);
    found |= HeifImage.stripGps(bytes, budget);
    found |= stripBySignature(bytes, budget);
    found |= stripMotionPhoto(bytes, budget);
    return found;
  }

  /** Removes GPS from Exif and XMP wherever their signatures are, as in a JPEG. */
  static boolean stripBySignature(ByteBuffer bytes, ScrubBudget budget) {
    boolean found = false;
    for (int i = 0; i < bytes.limit() - EXIF.length; i++) {
      if (bytes.get(i) == 'E' && startsWith(bytes, i, EXIF)) {
        found |= TiffGpsStripper.strip(bytes, i + EXIF.length, budget);
      }
    }
    found |= XmpGpsStripper.strip(bytes, budget);
    return found;
  }

  /** A motion photo has an MP4 file after the image. */
  private static boolean stripMotionPhoto(ByteBuffer bytes, ScrubBudget budget) {
    boolean found = false;
    for (int i = 4; i < bytes.limit(); i++) {
      if (bytes.get(i) == 'm'
          && startsWith(bytes, i, MOVIE)
          && startsWith(bytes, i + 8, MOVIE_HEADER)) {
        int length = bytes.getInt(i - 4);
        if (length > 0 && length <= bytes.limit() - (i - 4) && budget.spend(length)) {
          found |= Mp4Boxes.stripLocationBoxes(bytes.slice(i - 4, length));
        }
      }
    }
    return found;
  }

  /** WebP stores Exif in a chunk, usually without the Exif signature. */
  private static boolean stripWebp(ByteBuffer bytes, ScrubBudget budget) {
    if (!startsWith(bytes, 0, RIFF)) {
      return false;
    }
    ByteBuffer little = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
    boolean found = false;
    for (long at = 12; at + 8 <= bytes.limit(); ) {
      long length = little.getInt((int) at + 4) & 0xFFFFFFFFL;
      if (startsWith(bytes, (int) at, "EXIF".getBytes(StandardCharsets.ISO_8859_1))) {
        found |= TiffGpsStripper.strip(bytes, (int) at + 8, budget);
      }
      at += 8 + length + (length & 1);
    }
    return found;
  }

  /**
   * Strips a PNG and updates the checksum of each changed chunk. Text chunks that may contain a
   * location are blanked.
   */
  private static boolean stripPng(ByteBuffer bytes, ScrubBudget budget) {
    boolean found = false;
    for (long at = PNG.length; at + 12 <= bytes.limit(); ) {
      int from = (int) at;
      long length = bytes.getInt(from) & 0xFFFFFFFFL;
      if (from + 12 + length > bytes.limit()) {
        break;
      }
      int size = (int) length;
      boolean changed =
          switch (bytes.getInt(from + 4)) {
            case EXIF_CHUNK -> TiffGpsStripper.strip(bytes, from + 8, budget);
            case TEXT, COMPRESSED_TEXT, INTERNATIONAL_TEXT ->
                mayContainLocation(bytes, from + 8, size) && blankChunk(bytes, from + 8, size);
            default -> false;
          };
      if (changed) {
        CRC32 crc = new CRC32();
        crc.update(bytes.slice(from + 4, 4 + size));
        bytes.putInt(from + 8 + size, (int) crc.getValue());
        found = true;
      }
      at += 12 + length;
    }
    return found;
  }

  private static boolean mayContainLocation(ByteBuffer bytes, int from, int size) {
    byte[] keyword = new byte[Math.min(size, 32)];
    bytes.get(from, keyword);
    String name = new String(keyword, StandardCharsets.ISO_8859_1);
    return name.startsWith("XML:com.adobe.xmp\0") || name.startsWith("Raw profile type ");
  }

  /** Turns the chunk into a {@code tEXt} chunk with the keyword "x" and only spaces as text. */
  private static boolean blankChunk(ByteBuffer bytes, int from, int size) {
    bytes.putInt(from - 4, TEXT);
    for (int i = 0; i < size; i++) {
      bytes.put(from + i, (byte) (i == 0 ? 'x' : i == 1 ? 0 : ' '));
    }
    return true;
  }

  static boolean startsWith(ByteBuffer bytes, int from, byte[] signature) {
    if (from + signature.length > bytes.limit()) {
      return false;
    }
    for (int i = 0; i < signature.length; i++) {
      if (bytes.get(from + i) != signature[i]) {
        return false;
      }
    }
    return true;
  }
}
