package io.kodama.platform.image;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.InputMutator;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image is 40 by 20 pixels, and its left half is red. */
class PngOrientationTest {

  private static final int RED = 0xFFFF0000;
  private static final int AFTER_HEADER = 33;
  private static final int BEFORE_END = -12;

  @TempDir private Path folder;

  /** Inserts orientation 6, which turns the image clockwise. A negative offset is from the end. */
  private static byte[] turnedPng(int offset) throws IOException {
    BufferedImage image = new BufferedImage(40, 20, BufferedImage.TYPE_INT_ARGB);
    for (int i = 0; i < 20 * 20; i++) {
      image.setRGB(i % 20, i / 20, RED);
    }
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    ImageIO.write(image, "png", encoded);
    byte[] png = encoded.toByteArray();
    byte[] exif = "eXIfMM\0*\0\0\0\10\0\1\1\22\0\3\0\0\0\1\0\6\0\0\0\0\0\0".getBytes(ISO_8859_1);
    CRC32 checksum = new CRC32();
    checksum.update(exif);
    int at = Math.floorMod(offset, png.length);
    return ByteBuffer.allocate(png.length + exif.length + 8)
        .put(png, 0, at)
        .putInt(exif.length - 4)
        .put(exif)
        .putInt((int) checksum.getValue())
        .put(png, at, png.length - at)
        .array();
  }

  private Path write(byte[] bytes) throws IOException {
    return Files.write(folder.resolve("image"), bytes);
  }

  private static void assertRedAbove(ByteBuffer encoded) throws IOException {
    byte[] bytes = new byte[encoded.remaining()];
    encoded.get(bytes);
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(bytes));
    assertThat(new ImageSize(image.getWidth(), image.getHeight())).isEqualTo(new ImageSize(20, 40));
    assertThat(image.getRGB(15, 5) & 0xFFC0C0C0).isEqualTo(RED & 0xFFC0C0C0);
    assertThat(image.getRGB(5, 35) & 0xFFC0C0C0).isNotEqualTo(RED & 0xFFC0C0C0);
  }

  @Test
  void shouldTurnTheDimensionsAndTheThumbnail() throws IOException {
    Path file = write(turnedPng(AFTER_HEADER));

    assertThat(ImageSize.of(file)).contains(new ImageSize(20, 40));
    assertRedAbove(ThumbnailSourceReader.read(file, ImageFormat.PNG).orElseThrow().toJpeg());
  }

  @Test
  void shouldTurnACustomEmoji() throws Exception {
    var outcome = new EmojiImageProcessor(Integer.MAX_VALUE).process(turnedPng(AFTER_HEADER));

    assertRedAbove(((EmojiImageProcessor.Outcome.Processed) outcome).bytes());
  }

  @Test
  void shouldIgnoreAnOrientationAfterTheImageData() throws IOException {
    assertThat(ImageSize.of(write(turnedPng(BEFORE_END)))).contains(new ImageSize(40, 20));
  }

  @Test
  void shouldReadDamagedFiles() throws IOException {
    byte[] png = turnedPng(AFTER_HEADER);
    Fuzz.forEachSeed(
        random ->
            assertThat(ImageSize.of(write(InputMutator.mutateBytes(random, png))).stream())
                .allMatch(size -> size.width() > 0 && size.height() > 0));
  }
}
