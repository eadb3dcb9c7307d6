package io.kodama.platform.image;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/** A checksum in a comment at the end of a JPEG file, which decoders ignore. */
public final class JpegChecksum {

  private static final String START_OF_IMAGE = "\377\330";
  private static final String END_OF_IMAGE = "\377\331";

  /** The COM marker, the segment's length of 17 bytes, and a label. */
  private static final String COMMENT = "\377\376\0\21crc32c=";

  private static final int TRAILER_BYTES = trailer(new CRC32C()).length();

  private JpegChecksum() {}

  static ByteBuffer addTo(ByteBuffer jpeg) {
    ByteBuffer body = jpeg.slice(jpeg.position(), jpeg.remaining() - END_OF_IMAGE.length());
    CRC32C checksum = new CRC32C();
    checksum.update(body.duplicate());
    return ByteBuffer.allocate(body.remaining() + TRAILER_BYTES)
        .put(body)
        .put(trailer(checksum).getBytes(ISO_8859_1))
        .flip();
  }

  /**
   * Thumbnails of releases up to 0.3.0 have no checksum, so only their first and last bytes are
   * checked.
   */
  public static boolean isIntact(InputStream jpeg, long size) throws IOException {
    long remaining = size - START_OF_IMAGE.length() - TRAILER_BYTES;
    if (remaining < 0 || !read(jpeg, START_OF_IMAGE.length()).equals(START_OF_IMAGE)) {
      return false;
    }
    CRC32C checksum = new CRC32C();
    checksum.update(START_OF_IMAGE.getBytes(ISO_8859_1));
    byte[] buffer = new byte[16 << 10];
    for (; remaining > 0; remaining -= buffer.length) {
      checksum.update(
          buffer, 0, jpeg.readNBytes(buffer, 0, (int) Math.min(buffer.length, remaining)));
    }
    String end = read(jpeg, TRAILER_BYTES);
    return end.startsWith(COMMENT) ? end.equals(trailer(checksum)) : end.endsWith(END_OF_IMAGE);
  }

  private static String read(InputStream in, int bytes) throws IOException {
    return new String(in.readNBytes(bytes), ISO_8859_1);
  }

  private static String trailer(CRC32C checksum) {
    return COMMENT + HexFormat.of().toHexDigits((int) checksum.getValue()) + END_OF_IMAGE;
  }
}
