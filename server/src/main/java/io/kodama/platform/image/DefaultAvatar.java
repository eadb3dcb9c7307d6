package io.kodama.platform.image;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** A gray silhouette, for integrations that need an image for every user. */
public final class DefaultAvatar {
  /** The picture ID under which it is served. */
  public static final String ID = "default";

  private static final byte[] SMALL = draw(96);
  private static final byte[] LARGE = draw(384);

  private DefaultAvatar() {}

  public static byte[] jpeg(boolean large) {
    return (large ? LARGE : SMALL).clone();
  }

  private static byte[] draw(int size) {
    BufferedImage image = new BufferedImage(size, size, BufferedImage.TYPE_INT_RGB);
    for (int y = 0; y < size; y++) {
      for (int x = 0; x < size; x++) {
        double insideHead = 0.2 * size - Math.hypot(x - 0.5 * size, y - 0.4 * size);
        double insideBody = 0.38 * size - Math.hypot(x - 0.5 * size, y - 1.04 * size);
        double coverage = Math.clamp(Math.max(insideHead, insideBody), 0, 1);
        image.setRGB(x, y, 0x010101 * (int) (224 - 72 * coverage));
      }
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (var output = new MemoryCacheImageOutputStream(bytes)) {
      ImageIO.write(image, "jpeg", output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
