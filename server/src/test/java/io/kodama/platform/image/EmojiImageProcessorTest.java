package io.kodama.platform.image;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.kodama.platform.image.EmojiImageProcessor.Outcome;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests converting an image to a custom emoji. */
class EmojiImageProcessorTest {

  private static final String SECRET = "taken at home";

  private final EmojiImageProcessor converter = new EmojiImageProcessor(Integer.MAX_VALUE);

  private static BufferedImage image(int width, int height) {
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width / 2; x++) {
        image.setRGB(x, y, 0xFFFF0000);
      }
    }
    return image;
  }

  private static byte[] png(int width, int height) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(image(width, height), "png", bytes);
    return bytes.toByteArray();
  }

  private static byte[] gif(int side, int frames) throws IOException {
    ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (MemoryCacheImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
      writer.setOutput(out);
      writer.prepareWriteSequence(null);
      for (int i = 0; i < frames; i++) {
        writer.writeToSequence(new IIOImage(image(side, side), null, null), null);
      }
      writer.endWriteSequence();
    } finally {
      writer.dispose();
    }
    return bytes.toByteArray();
  }

  /** Returns the bytes with {@code more} inserted at the offset. */
  private static byte[] insert(byte[] bytes, int at, byte[] more) {
    return ByteBuffer.allocate(bytes.length + more.length)
        .put(bytes, 0, at)
        .put(more)
        .put(bytes, at, bytes.length - at)
        .array();
  }

  private static byte[] comment() {
    return ("!\u00fe" + (char) SECRET.length() + SECRET + "\0").getBytes(ISO_8859_1);
  }

  private static byte[] chunk(String name, byte[] content) {
    byte[] named = (name + new String(content, ISO_8859_1)).getBytes(ISO_8859_1);
    CRC32 sum = new CRC32();
    sum.update(named);
    return ByteBuffer.allocate(content.length + 12)
        .putInt(content.length)
        .put(named)
        .putInt((int) sum.getValue())
        .array();
  }

  private Outcome.Processed convert(byte[] bytes) {
    Outcome outcome = converter.process(bytes);
    assertThat(outcome).isInstanceOf(Outcome.Processed.class);
    return (Outcome.Processed) outcome;
  }

  private static byte[] bytes(Outcome.Processed converted) {
    byte[] bytes = new byte[converted.bytes().remaining()];
    converted.bytes().duplicate().get(bytes);
    return bytes;
  }

  @Test
  void shouldDownscaleAndKeepTransparency() throws IOException {
    Outcome.Processed converted = convert(png(600, 300));

    BufferedImage small = ImageIO.read(new ByteArrayInputStream(bytes(converted)));

    assertThat(converted.contentType()).isEqualTo("image/png");
    assertThat(small.getWidth()).isEqualTo(128);
    assertThat(small.getHeight()).isEqualTo(64);
    assertThat(small.getRGB(5, 5)).isEqualTo(0xFFFF0000);
    assertThat(small.getRGB(120, 5) >>> 24).isZero();
  }

  @Test
  void shouldKeepGifFramesAndStripMetadata() throws IOException {
    byte[] gif = gif(40, 3);
    byte[] first = {0x21, (byte) 0xF9};
    int at = new String(gif, ISO_8859_1).indexOf(new String(first, ISO_8859_1));

    Outcome.Processed converted = convert(insert(gif, at, comment()));

    assertThat(converted.contentType()).isEqualTo("image/gif");
    assertThat(new String(bytes(converted), ISO_8859_1)).doesNotContain(SECRET);
    ImageReader reader = ImageIO.getImageReadersByFormatName("gif").next();
    reader.setInput(new MemoryCacheImageInputStream(new ByteArrayInputStream(bytes(converted))));
    assertThat(reader.getNumImages(true)).isEqualTo(3);
    assertThat(reader.read(2).getWidth()).isEqualTo(40);
  }

  @Test
  void shouldKeepAnimatedPngAndStripText() throws IOException {
    byte[] head = chunk("acTL", new byte[] {0, 0, 0, 1, 0, 0, 0, 0});
    byte[] text = chunk("tEXt", ("Comment\0" + SECRET).getBytes(ISO_8859_1));
    byte[] png = insert(insert(png(20, 20), 33, text), 33, head);

    Outcome.Processed converted = convert(png);

    assertThat(new String(bytes(converted), ISO_8859_1)).contains("acTL").doesNotContain(SECRET);
    assertThat(ImageIO.read(new ByteArrayInputStream(bytes(converted))).getWidth()).isEqualTo(20);
  }

  @Test
  void shouldKeepAnimatedWebpAndStripExif() {
    byte[] size = {0x0A, 0, 0, 0, 39, 0, 0, 29, 0, 0};
    byte[] webp =
        riff(riffChunk("VP8X", size), riffChunk("ANIM", new byte[6]), riffChunk("EXIF", SECRET));

    byte[] converted = bytes(convert(webp));

    ByteBuffer whole = ByteBuffer.wrap(converted).order(ByteOrder.LITTLE_ENDIAN);
    assertThat(new String(converted, ISO_8859_1)).contains("ANIM").doesNotContain("EXIF", SECRET);
    assertThat(whole.getInt(4)).isEqualTo(converted.length - 8);
    assertThat(whole.get(20)).as("has the animation flag and no Exif flag").isEqualTo((byte) 2);
  }

  private static byte[] riffChunk(String name, String content) {
    return riffChunk(name, content.getBytes(ISO_8859_1));
  }

  private static byte[] riffChunk(String name, byte[] content) {
    return ByteBuffer.allocate(8 + content.length + content.length % 2)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(name.getBytes(ISO_8859_1))
        .putInt(content.length)
        .put(content)
        .array();
  }

  private static byte[] riff(byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteBuffer whole = ByteBuffer.allocate(12 + length).order(ByteOrder.LITTLE_ENDIAN);
    whole.put("RIFF".getBytes(ISO_8859_1)).putInt(length + 4).put("WEBP".getBytes(ISO_8859_1));
    Arrays.stream(parts).forEach(whole::put);
    return whole.array();
  }

  @Test
  void shouldRejectLargeAnimation() throws IOException {
    assertThat(converter.process(gif(513, 2))).isEqualTo(new Outcome.TooLarge());
    assertThat(converter.process(gif(513, 1)))
        .asInstanceOf(type(Outcome.Processed.class))
        .extracting(Outcome.Processed::contentType)
        .isEqualTo("image/png");
  }

  @ParameterizedTest
  @EnumSource(ImageFormat.class)
  void shouldNeverThrowOnCorruptInput(ImageFormat format) throws IOException {
    Random random = new Random(7);
    byte[] whole =
        switch (format) {
          case PNG -> png(30, 30);
          case GIF -> gif(30, 2);
          case WEBP -> riff(riffChunk("VP8X", new byte[10]), riffChunk("ANIM", new byte[6]));
          case JPEG -> "\u00ff\u00d8\u00ff\u00e0 no more".getBytes(ISO_8859_1);
        };
    for (int i = 0; i < 300; i++) {
      byte[] broken = Arrays.copyOf(whole, 12 + random.nextInt(whole.length - 11));
      broken[12 + random.nextInt(broken.length - 11) - 1] ^= (byte) (1 + random.nextInt(255));
      assertThat(converter.process(broken)).isNotNull();
    }
  }
}
