package io.kodama.platform.image;

import com.twelvemonkeys.imageio.metadata.Directory;
import com.twelvemonkeys.imageio.metadata.Entry;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEG;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEGSegment;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEGSegmentUtil;
import com.twelvemonkeys.imageio.metadata.tiff.TIFF;
import com.twelvemonkeys.imageio.metadata.tiff.TIFFReader;
import java.io.IOException;
import java.io.InputStream;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the Exif orientation of an image, a value from 1 to 8. */
final class ExifOrientation {

  private static final Logger LOG = LoggerFactory.getLogger(ExifOrientation.class);
  static final int UPRIGHT = 1;

  /** From this value on, the image is rotated by 90 degrees, so width and height are swapped. */
  private static final int FIRST_TRANSPOSED = 5;

  private ExifOrientation() {}

  /**
   * @param bytes the image, from its start; closed by this method
   * @return {@link #UPRIGHT} if the orientation is unknown
   */
  static int of(ImageInputStream bytes, ImageFormat format) {
    if (format != ImageFormat.JPEG) {
      return UPRIGHT;
    }
    try (bytes) {
      for (JPEGSegment segment : JPEGSegmentUtil.readSegments(bytes, JPEG.APP1, "Exif")) {
        try (InputStream data = segment.data()) {
          data.skipNBytes(1); // padding after the signature
          Directory exif = new TIFFReader().read(new MemoryCacheImageInputStream(data));
          Entry entry = exif.getEntryById(TIFF.TAG_ORIENTATION);
          return entry != null && entry.getValue() instanceof Number number
              ? number.intValue()
              : UPRIGHT;
        }
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("Failed to read the EXIF orientation of an image: {}", e.toString());
    }
    return UPRIGHT;
  }

  static boolean swapsDimensions(int orientation) {
    return orientation >= FIRST_TRANSPOSED && orientation <= 8;
  }
}
