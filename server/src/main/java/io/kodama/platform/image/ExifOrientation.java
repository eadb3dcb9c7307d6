package io.kodama.platform.image;

import com.twelvemonkeys.imageio.metadata.Directory;
import com.twelvemonkeys.imageio.metadata.Entry;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEG;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEGSegment;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEGSegmentUtil;
import com.twelvemonkeys.imageio.metadata.tiff.TIFF;
import com.twelvemonkeys.imageio.metadata.tiff.TIFFReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the Exif orientation of a JPEG or PNG image, a value from 1 to 8. Chromium ignores that of
 * a WebP image, so it is ignored here too.
 */
final class ExifOrientation {

  private static final Logger LOG = LoggerFactory.getLogger(ExifOrientation.class);
  static final int UPRIGHT = 1;

  /** From this value on, the image is rotated by 90 degrees, so width and height are swapped. */
  private static final int FIRST_TRANSPOSED = 5;

  private static final int PNG_SIGNATURE_BYTES = 8;
  private static final int PNG_EXIF = 0x65584966;
  private static final int PNG_IMAGE_DATA = 0x49444154;
  private static final int MAX_PNG_CHUNKS = 1_000;

  /** The size of a JPEG segment. */
  private static final int MAX_EXIF_BYTES = 64 * 1024;

  private ExifOrientation() {}

  /**
   * @param bytes the image, from its start; closed by this method
   * @return {@link #UPRIGHT} if the orientation is unknown
   */
  static int of(ImageInputStream bytes, ImageFormat format) {
    try (bytes) {
      return switch (format) {
        case JPEG -> ofJpeg(bytes);
        case PNG -> ofPng(bytes);
        case GIF, WEBP -> UPRIGHT;
      };
    } catch (IOException | RuntimeException e) {
      LOG.debug("Failed to read the EXIF orientation of an image: {}", e.toString());
      return UPRIGHT;
    }
  }

  private static int ofJpeg(ImageInputStream jpeg) throws IOException {
    List<JPEGSegment> segments = JPEGSegmentUtil.readSegments(jpeg, JPEG.APP1, "Exif");
    if (segments.isEmpty()) {
      return UPRIGHT;
    }
    try (InputStream data = segments.getFirst().data()) {
      data.skipNBytes(1); // padding after the signature
      return ofExif(data);
    }
  }

  /** As in browsers, the chunk counts only before the image data. */
  private static int ofPng(ImageInputStream png) throws IOException {
    png.seek(PNG_SIGNATURE_BYTES);
    for (int i = 0; i < MAX_PNG_CHUNKS; i++) {
      long length = png.readUnsignedInt();
      int name = png.readInt();
      if (name == PNG_IMAGE_DATA) {
        break;
      }
      if (name == PNG_EXIF) {
        byte[] exif = new byte[(int) Math.min(length, MAX_EXIF_BYTES)];
        png.readFully(exif);
        return ofExif(new ByteArrayInputStream(exif));
      }
      png.skipBytes(length + 4); // and the checksum
    }
    return UPRIGHT;
  }

  private static int ofExif(InputStream data) throws IOException {
    Directory exif = new TIFFReader().read(new MemoryCacheImageInputStream(data));
    Entry entry = exif.getEntryById(TIFF.TAG_ORIENTATION);
    return entry != null && entry.getValue() instanceof Number number ? number.intValue() : UPRIGHT;
  }

  /** Returns the pixels of an image, row by row, after rotating and mirroring them. */
  static int[] apply(int orientation, int[] pixels, int width, int height) {
    if (orientation < 2 || orientation > 8) {
      return pixels;
    }
    int targetWidth = swapsDimensions(orientation) ? height : width;
    int right = width - 1;
    int bottom = height - 1;
    int[] rotated = new int[pixels.length];
    for (int i = 0; i < rotated.length; i++) {
      int x = i % targetWidth;
      int y = i / targetWidth;
      rotated[i] =
          switch (orientation) {
            case 2 -> pixels[y * width + right - x];
            case 3 -> pixels[(bottom - y) * width + right - x];
            case 4 -> pixels[(bottom - y) * width + x];
            case 5 -> pixels[x * width + y];
            case 6 -> pixels[(bottom - x) * width + y];
            case 7 -> pixels[(bottom - x) * width + right - y];
            default -> pixels[x * width + right - y];
          };
    }
    return rotated;
  }

  static boolean swapsDimensions(int orientation) {
    return orientation >= FIRST_TRANSPOSED && orientation <= 8;
  }
}
