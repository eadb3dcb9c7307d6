package io.kodama.platform.image;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.kodama.InputMutator;
import io.kodama.platform.image.AvatarProcessor.Outcome;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class AvatarImagesTest {

  private static final int RED = 0xC02020;
  private static final int BLUE = 0x2020C0;
  private static final int GREEN = 0x1F7A4D;

  private final AvatarProcessor squares = new AvatarProcessor(AvatarProcessor.MAX_PIXELS);

  private static byte[] encode(String format, int type, int width, int height, IntBinaryOperator c)
      throws IOException {
    BufferedImage image = new BufferedImage(width, height, type);
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width; x++) {
        image.setRGB(x, y, c.applyAsInt(x, y));
      }
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    assertThat(ImageIO.write(image, format, bytes)).isTrue();
    return bytes.toByteArray();
  }

  private static byte[] opaque(String format, int width, int height, IntBinaryOperator c)
      throws IOException {
    return encode(format, BufferedImage.TYPE_INT_RGB, width, height, c);
  }

  private Outcome.Processed convert(byte[] imageData) {
    Outcome outcome = squares.process(imageData);
    assertThat(outcome).isInstanceOf(Outcome.Processed.class);
    return (Outcome.Processed) outcome;
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return bytes;
  }

  private static BufferedImage read(ByteBuffer jpeg) throws IOException {
    return ImageIO.read(new ByteArrayInputStream(bytes(jpeg)));
  }

  /** Allows a small deviation, because compression changes colors slightly. */
  private static void assertColour(BufferedImage image, int x, int y, int expected) {
    for (int shift = 0; shift <= 16; shift += 8) {
      assertThat(image.getRGB(x, y) >> shift & 0xFF)
          .as("%06x at %d, %d", image.getRGB(x, y) & 0xFFFFFF, x, y)
          .isBetween((expected >> shift & 0xFF) - 12, (expected >> shift & 0xFF) + 12);
    }
  }

  @Test
  void shouldCropCenterInTwoSizes() throws Exception {
    IntBinaryOperator middleIsRed = (x, y) -> x >= 450 && x < 1350 ? RED : BLUE;
    for (String format : List.of("png", "jpeg", "gif")) {
      Outcome.Processed converted = convert(opaque(format, 1800, 900, middleIsRed));

      BufferedImage large = read(converted.large());
      assertThat(List.of(large.getWidth(), large.getHeight()))
          .containsOnly(AvatarProcessor.LARGE_SIDE);
      BufferedImage small = read(converted.small());
      assertThat(List.of(small.getWidth(), small.getHeight()))
          .containsOnly(AvatarProcessor.SMALL_SIDE);
      for (int at : List.of(1, 48, 94)) {
        assertColour(small, at, at, RED);
        assertColour(large, 4 * at, 4 * at, RED);
      }
      assertThat(converted.small().remaining()).isLessThan(3_000);
    }
  }

  @Test
  void shouldReadBothKindsOfWebP() throws Exception {
    for (String imageData :
        List.of(
            "UklGRj4AAABXRUJQVlA4IDIAAACQAgCdASoYABAAPm0skUWkIqGYBABABsSgAAeyAAD+7tPfuT9L3//5Bj/Q1/gruwAAAA==",
            "UklGRigAAABXRUJQVlA4TBwAAAAvF8ADEA8wevMxTfMf8BASEB74v1a3IKL/kbwA")) {
      BufferedImage large = read(convert(Base64.getDecoder().decode(imageData)).large());

      assertThat(large.getWidth()).isEqualTo(16);
      assertColour(large, 3, 8, GREEN);
    }
  }

  @Test
  void shouldFlattenTransparencyToWhiteAndPreserveGray() throws Exception {
    byte[] holes =
        encode("png", BufferedImage.TYPE_INT_ARGB, 40, 40, (x, y) -> x < 20 ? 0 : 0xFF << 24 | RED);
    BufferedImage seen = read(convert(holes).large());
    assertColour(seen, 5, 20, 0xFFFFFF);
    assertColour(seen, 34, 20, RED);

    BufferedImage grey = new BufferedImage(40, 40, BufferedImage.TYPE_BYTE_GRAY);
    grey.getRaster()
        .setSamples(
            0, 0, 40, 40, 0, Collections.nCopies(1600, 0x60).stream().mapToInt(i -> i).toArray());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(grey, "png", bytes);
    assertColour(read(convert(bytes.toByteArray()).large()), 20, 20, 0x606060);
  }

  /** Adds an Exif segment with an orientation and a GPS location. */
  private static byte[] withExif(byte[] jpeg, int orientation) {
    byte[] place = "35.6586N 139.7454E".getBytes(ISO_8859_1);
    ByteBuffer exif = ByteBuffer.allocate(2 + 2 + 6 + 8 + 2 + 12 + 4 + place.length);
    exif.putShort((short) 0xFFE1).putShort((short) (exif.capacity() - 2));
    exif.put("Exif\0\0MM\0*".getBytes(ISO_8859_1)).putInt(8);
    exif.putShort((short) 1).putShort((short) 0x112).putShort((short) 3).putInt(1);
    exif.putShort((short) orientation).putShort((short) 0).putInt(0).put(place);
    return ByteBuffer.allocate(jpeg.length + exif.capacity())
        .put(jpeg, 0, 2)
        .put(exif.array())
        .put(jpeg, 2, jpeg.length - 2)
        .array();
  }

  @Test
  void shouldApplyOrientationAndStripGps() throws Exception {
    byte[] redAbove = opaque("jpeg", 96, 96, (x, y) -> y < 48 ? RED : BLUE);
    // For each Exif orientation, a point on the edge where the top of the image belongs.
    int[][] red = {{48, 10}, {48, 10}, {48, 85}, {48, 85}, {10, 48}, {85, 48}, {85, 48}, {10, 48}};
    for (int orientation = 1; orientation <= 8; orientation++) {
      Outcome.Processed converted = convert(withExif(redAbove, orientation));

      int[] place = red[orientation - 1];
      assertColour(read(converted.large()), place[0], place[1], RED);
      assertColour(read(converted.large()), 95 - place[0], 95 - place[1], BLUE);
      assertThat(new String(bytes(converted.large()), ISO_8859_1))
          .doesNotContain("Exif", "35.6586N");
    }
  }

  @Test
  void shouldRejectOversizedImageBeforeDecoding() throws Exception {
    byte[] imageData = opaque("png", 10, 10, (x, y) -> RED);
    ByteBuffer.wrap(imageData).putInt(16, 30_000).putInt(20, 30_000);

    assertThat(squares.process(imageData)).isInstanceOf(Outcome.TooLarge.class);
  }

  @Test
  void shouldNeverThrowOnCorruptInput() throws Exception {
    Random random = new Random(17);
    assertThat(squares.process(new byte[0])).isInstanceOf(Outcome.InvalidImage.class);
    assertThat(squares.process("<svg onload='alert(1)'/>".getBytes(ISO_8859_1)))
        .isInstanceOf(Outcome.InvalidImage.class);
    List<byte[]> images =
        List.of(
            opaque("png", 30, 20, (x, y) -> x * y),
            opaque("jpeg", 30, 20, (x, y) -> x * y),
            opaque("gif", 30, 20, (x, y) -> x * y),
            Base64.getDecoder()
                .decode("UklGRigAAABXRUJQVlA4TBwAAAAvF8ADEA8wevMxTfMf8BASEB74v1a3IKL/kbwA"));
    for (byte[] imageData : images) {
      for (int i = 0; i < 100; i++) {
        byte[] mutated = InputMutator.mutateBytes(random, imageData);
        assertThatNoException().isThrownBy(() -> squares.process(mutated));
      }
    }
  }
}
