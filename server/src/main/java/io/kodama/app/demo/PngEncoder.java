package io.kodama.app.demo;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;

/** Encodes an opaque image as an 8-bit RGB PNG without filtering. */
final class PngEncoder {

  private static final long SIGNATURE = 0x89504E470D0A1A0AL;
  private static final byte BIT_DEPTH = 8;
  private static final byte COLOR_TYPE_RGB = 2;
  private static final byte FILTER_NONE = 0;

  private PngEncoder() {}

  static byte[] encode(BufferedImage image) {
    ByteBuffer header = ByteBuffer.allocate(13);
    header.putInt(image.getWidth()).putInt(image.getHeight()).put(BIT_DEPTH).put(COLOR_TYPE_RGB);
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    png.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(SIGNATURE).array());
    png.writeBytes(chunk("IHDR", header.array()));
    png.writeBytes(chunk("IDAT", compressRows(image)));
    png.writeBytes(chunk("IEND", new byte[0]));
    return png.toByteArray();
  }

  private static byte[] compressRows(BufferedImage image) {
    int width = image.getWidth();
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(compressed)) {
      for (int y = 0; y < image.getHeight(); y++) {
        ByteBuffer row = ByteBuffer.allocate(1 + 3 * width).put(FILTER_NONE);
        for (int rgb : image.getRGB(0, y, width, 1, null, 0, width)) {
          row.put((byte) (rgb >> 16)).putShort((short) rgb);
        }
        out.write(row.array());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return compressed.toByteArray();
  }

  private static byte[] chunk(String type, byte[] data) {
    byte[] name = type.getBytes(StandardCharsets.US_ASCII);
    CRC32 crc = new CRC32();
    crc.update(name);
    crc.update(data);
    return ByteBuffer.allocate(12 + data.length)
        .putInt(data.length)
        .put(name)
        .put(data)
        .putInt((int) crc.getValue())
        .array();
  }
}
