package io.kodama.platform.image;

import java.awt.color.ColorSpace;
import java.awt.color.ICC_ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.ColorConvertOp;
import java.awt.image.ColorModel;
import java.awt.image.DataBuffer;
import java.awt.image.DataBufferByte;
import java.awt.image.Raster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/**
 * An opaque image as sRGB {@code 0xRRGGBB} values, row by row. Transparent areas are filled with a
 * background colour.
 */
final class RgbImage {

  private static final int WHITE = 0xFF;
  private static final int GREY = 0x80;

  /** A colour with at least this luma is hard to see on white. */
  private static final int LIGHT = 0xD0;

  private static final float QUALITY = 0.85f;

  private final int[] colours;
  private final int width;
  private final int height;

  private RgbImage(int[] colours, int width, int height) {
    this.colours = colours;
    this.width = width;
    this.height = height;
  }

  /** Returns the image on a white background. */
  static RgbImage of(BufferedImage image) {
    return flatten(image, toArgb(image), WHITE);
  }

  /** Returns the image on white, or on grey if white would hide a part of it. */
  static RgbImage onContrastingBackground(BufferedImage image) {
    int[] colours = toArgb(image);
    boolean needsGrey = image.getColorModel().hasAlpha() && hasLightParts(colours);
    return flatten(image, colours, needsGrey ? GREY : WHITE);
  }

  /** Returns whether more than a tenth of the image, weighted by opacity, is light. */
  private static boolean hasLightParts(int[] colours) {
    long visible = 0;
    long light = 0;
    for (int colour : colours) {
      int alpha = colour >>> 24;
      int luma = (3 * ((colour >> 16) & 0xFF) + 6 * ((colour >> 8) & 0xFF) + (colour & 0xFF)) / 10;
      visible += alpha;
      light += luma >= LIGHT ? alpha : 0;
    }
    return light * 10 > visible;
  }

  private static RgbImage flatten(BufferedImage image, int[] colours, int background) {
    for (int i = 0; i < colours.length; i++) {
      colours[i] = blend(colours[i], background);
    }
    return new RgbImage(colours, image.getWidth(), image.getHeight());
  }

  /** Returns the pixels of an image with their alpha, as {@code 0xAARRGGBB}. */
  static int[] toArgb(BufferedImage image) {
    ColorModel model = image.getColorModel();
    int width = image.getWidth();
    if (model.getColorSpace().getType() == ColorSpace.TYPE_GRAY) {
      return greys(image);
    }
    BufferedImage standard = toSrgb(image);
    return standard.getType() == BufferedImage.TYPE_3BYTE_BGR
            && standard.getRaster().getParent() == null
        ? opaque(((DataBufferByte) standard.getRaster().getDataBuffer()).getData())
        : standard.getRGB(0, 0, width, image.getHeight(), null, 0, width);
  }

  /**
   * Fast path for photos. Java would query the colour model for each pixel, which takes ten times
   * as long.
   */
  private static int[] opaque(byte[] blueGreenRed) {
    int[] colours = new int[blueGreenRed.length / 3];
    int at = 0;
    for (int i = 0; i < colours.length; i++) {
      int blue = blueGreenRed[at++] & 0xFF;
      int green = blueGreenRed[at++] & 0xFF;
      int red = blueGreenRed[at++] & 0xFF;
      colours[i] = 0xFF000000 | (red << 16) | (green << 8) | blue;
    }
    return colours;
  }

  int width() {
    return width;
  }

  int height() {
    return height;
  }

  /** Crops to a square, removing the extra row or column that subsampling can leave. */
  RgbImage cropToSquare() {
    if (width == height) {
      return this;
    }
    int side = Math.min(width, height);
    int[] inside = new int[side * side];
    for (int y = 0; y < side; y++) {
      System.arraycopy(colours, y * width, inside, y * side, side);
    }
    return new RgbImage(inside, side, side);
  }

  private static BufferedImage toSrgb(BufferedImage image) {
    ColorModel model = image.getColorModel();
    if (model.getColorSpace().isCS_sRGB()) {
      return image;
    }
    int width = image.getWidth();
    int height = image.getHeight();
    if (model.getColorSpace() instanceof ICC_ColorSpace own
        && !model.hasAlpha()
        && image.getRaster().getTransferType() == DataBuffer.TYPE_BYTE
        && image.getRaster().getNumBands() == own.getNumComponents()) {
      // Fast path for photos: converting directly between the profiles takes a quarter of the time.
      BufferedImage standard = new BufferedImage(width, height, BufferedImage.TYPE_3BYTE_BGR);
      ICC_Profile[] profiles = {own.getProfile(), ICC_Profile.getInstance(ColorSpace.CS_sRGB)};
      new ColorConvertOp(profiles, null).filter(image.getRaster(), standard.getRaster());
      return standard;
    }
    return new ColorConvertOp(ColorSpace.getInstance(ColorSpace.CS_sRGB), null)
        .filter(image, new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB));
  }

  /** Reads grey values unconverted. Java treats them as linear light and would brighten them. */
  private static int[] greys(BufferedImage image) {
    Raster raster = image.getRaster();
    int[] sizes = image.getColorModel().getComponentSize();
    int width = image.getWidth();
    int[] colours = new int[width * image.getHeight()];
    int[] samples = new int[raster.getNumBands()];
    for (int i = 0; i < colours.length; i++) {
      raster.getPixel(i % width, i / width, samples);
      int grey = samples[0] * 0xFF / ((1 << sizes[0]) - 1);
      int alpha = samples.length > 1 ? samples[1] * 0xFF / ((1 << sizes[1]) - 1) : 0xFF;
      colours[i] = (alpha << 24) | (grey << 16) | (grey << 8) | grey;
    }
    return colours;
  }

  private static int blend(int colour, int background) {
    int alpha = colour >>> 24;
    if (alpha == 0xFF) {
      return colour & 0xFFFFFF;
    }
    int mixed = 0;
    for (int shift = 16; shift >= 0; shift -= 8) {
      int part = (colour >> shift) & 0xFF;
      mixed |= ((part * alpha + background * (0xFF - alpha)) / 0xFF) << shift;
    }
    return mixed;
  }

  /** Downscales to the given maximum width by averaging source pixels. */
  RgbImage scaleToWidth(int maxWidth) {
    if (width <= maxWidth) {
      return this;
    }
    int scaledHeight = Math.max(1, Math.round((float) height * maxWidth / width));
    int[] smaller = new int[maxWidth * scaledHeight];
    for (int y = 0; y < scaledHeight; y++) {
      for (int x = 0; x < maxWidth; x++) {
        smaller[y * maxWidth + x] =
            mean(
                x * width / maxWidth,
                (x + 1) * width / maxWidth,
                y * height / scaledHeight,
                Math.max(y * height / scaledHeight + 1, (y + 1) * height / scaledHeight));
      }
    }
    return new RgbImage(smaller, maxWidth, scaledHeight);
  }

  private int mean(int fromX, int toX, int fromY, int toY) {
    long red = 0;
    long green = 0;
    long blue = 0;
    for (int y = fromY; y < toY; y++) {
      for (int x = fromX; x < toX; x++) {
        int colour = at(x, y);
        red += (colour >> 16) & 0xFF;
        green += (colour >> 8) & 0xFF;
        blue += colour & 0xFF;
      }
    }
    long count = (long) (toX - fromX) * (toY - fromY);
    return (int) (((red / count) << 16) | ((green / count) << 8) | (blue / count));
  }

  /**
   * Rotates and mirrors the image according to its Exif orientation.
   *
   * @param orientation 1 to 8; any other value leaves it unchanged
   */
  RgbImage applyOrientation(int orientation) {
    int[] rotated = ExifOrientation.apply(orientation, colours, width, height);
    return ExifOrientation.swapsDimensions(orientation)
        ? new RgbImage(rotated, height, width)
        : new RgbImage(rotated, width, height);
  }

  private int at(int x, int y) {
    return colours[y * width + x];
  }

  private BufferedImage toBufferedImage() {
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    image.getRaster().setDataElements(0, 0, width, height, colours);
    return image;
  }

  /** Encodes the image as a JPEG without metadata. */
  ByteBuffer toJpeg() throws IOException {
    ImageWriter writer = ImageIO.getImageWritersByFormatName("jpeg").next();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
      ImageWriteParam writeParam = writer.getDefaultWriteParam();
      writeParam.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
      writeParam.setCompressionQuality(QUALITY);
      writer.setOutput(out);
      writer.write(null, new IIOImage(toBufferedImage(), null, null), writeParam);
    } finally {
      writer.dispose();
    }
    return ByteBuffer.wrap(bytes.toByteArray()).asReadOnlyBuffer();
  }
}
