package io.kodama.platform.media;

import static io.kodama.platform.media.TestBytes.atom;
import static io.kodama.platform.media.TestBytes.join;
import static io.kodama.platform.media.TestBytes.number;
import static io.kodama.platform.media.TestBytes.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GpsStripperTest {

  /** A placeholder for a latitude, which is three rationals long. */
  private static final String LATITUDE = "LATITUDE-LATITUDE-LATITU";

  private static final String CAMERA = "Kodama 1";

  @TempDir Path folder;

  /** Returns Exif data with the camera model, the orientation and a GPS location. */
  private static byte[] exif(ByteOrder order) {
    ByteBuffer tiff = ByteBuffer.allocate(140).order(order);
    tiff.put((order == ByteOrder.BIG_ENDIAN ? "MM" : "II").getBytes(StandardCharsets.US_ASCII));
    tiff.putShort((short) 42).putInt(8);
    tiff.putShort((short) 3);
    tiff.putShort((short) 0x0110).putShort((short) 2).putInt(8).putInt(50);
    tiff.putShort((short) 0x0112)
        .putShort((short) 3)
        .putInt(1)
        .putShort((short) 6)
        .putShort((short) 0);
    tiff.putShort((short) 0x8825).putShort((short) 4).putInt(1).putInt(60);
    tiff.putInt(0);
    tiff.position(50).put(CAMERA.getBytes(StandardCharsets.US_ASCII));
    tiff.position(60).putShort((short) 1);
    tiff.putShort((short) 2).putShort((short) 5).putInt(3).putInt(90);
    tiff.position(90).put(LATITUDE.getBytes(StandardCharsets.US_ASCII));
    return tiff.array();
  }

  private static byte[] picture(String format) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(8, 6, BufferedImage.TYPE_INT_RGB), format, bytes);
    return bytes.toByteArray();
  }

  private static byte[] jpeg(ByteOrder order) throws IOException {
    byte[] plain = picture("jpeg");
    byte[] exif = join("Exif\0\0", exif(order));
    byte[] xmp =
        join(
            "http://ns.adobe.com/xap/1.0/\0<x exif:GPSLatitude=\"35,39.5N\" a=\"kept\">",
            "<exif:GPSLongitude>139,44.7E</exif:GPSLongitude></x>");
    return join(
        Arrays.copyOf(plain, 2),
        "\u00ff\u00e1",
        number(2, exif.length + 2L),
        exif,
        "\u00ff\u00e1",
        number(2, xmp.length + 2L),
        xmp,
        Arrays.copyOfRange(plain, 2, plain.length));
  }

  private static byte[] chunk(String name, byte[] data) {
    byte[] named = join(name, data);
    CRC32 sum = new CRC32();
    sum.update(named);
    return join(number(4, data.length), named, number(4, sum.getValue()));
  }

  private static byte[] png() throws IOException {
    byte[] plain = picture("png");
    int afterHeader = 8 + 25;
    return join(
        Arrays.copyOf(plain, afterHeader),
        chunk("eXIf", exif(ByteOrder.BIG_ENDIAN)),
        chunk("iTXt", join("XML:com.adobe.xmp\0\0\0\0\0", LATITUDE)),
        Arrays.copyOfRange(plain, afterHeader, plain.length));
  }

  private static byte[] video() {
    return join(
        atom("ftyp", "isom\0\0\0\0isom"),
        atom("mdat", "x".repeat(1000)),
        atom(
            "moov",
            atom("mvhd", new byte[12], number(4, 1000), number(4, 2500), new byte[80]),
            atom("udta", atom("\u00a9xyz", LATITUDE), atom("name", CAMERA)),
            atom("meta", "com.apple.quicktime.location.ISO6709", LATITUDE)));
  }

  private byte[] stripGps(byte[] file, String type) throws IOException {
    Path path = Files.write(folder.resolve("file"), file);
    GpsStripper.strip(path, type);
    return Files.readAllBytes(path);
  }

  @ParameterizedTest
  @ValueSource(strings = {"BIG_ENDIAN", "LITTLE_ENDIAN"})
  void shouldRemoveOnlyGpsFromJpeg(String order) throws IOException {
    byte[] jpeg = jpeg(order.equals("BIG_ENDIAN") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
    assertThat(text(jpeg)).contains(LATITUDE, CAMERA, "35,39.5N", "139,44.7E");

    byte[] stripped = stripGps(jpeg, "image/jpeg");

    assertThat(text(stripped))
        .contains(CAMERA, "a=\"kept\"")
        .doesNotContain(LATITUDE, "35,39.5N", "139,44.7E");
    assertThat(stripped).hasSameSizeAs(jpeg);
    assertThat(ImageIO.read(folder.resolve("file").toFile()).getWidth()).isEqualTo(8);
    assertThat(stripGps(stripped, "image/jpeg")).as("no GPS data remains").isEqualTo(stripped);
  }

  @Test
  void shouldKeepPngChecksumsValid() throws IOException {
    byte[] stripped = stripGps(png(), "image/png");

    assertThat(text(stripped)).contains(CAMERA).doesNotContain(LATITUDE);
    assertThat(ImageIO.read(folder.resolve("file").toFile()).getHeight()).isEqualTo(6);
  }

  @Test
  void shouldRemoveGpsFromVideoAndKeepDuration() throws IOException {
    byte[] stripped = stripGps(video(), "video/mp4");

    assertThat(text(stripped)).contains(CAMERA).doesNotContain(LATITUDE);
    assertThat(VideoMetadata.of(folder.resolve("file")).durationMs()).isEqualTo(2500);
  }

  /**
   * Changes random bytes and truncates or extends the file. The result must still be read to its
   * end.
   */
  @RepeatedTest(150)
  void shouldNeverThrowOnCorruptInput(RepetitionInfo run) throws IOException {
    Random random = new Random(run.getCurrentRepetition());
    List<byte[]> seeds = List.of(jpeg(ByteOrder.BIG_ENDIAN), png(), video());
    byte[] file = seeds.get(random.nextInt(seeds.size())).clone();
    for (int i = random.nextInt(40); i > 0; i--) {
      file[random.nextInt(file.length)] = (byte) random.nextInt(256);
    }
    file = Arrays.copyOf(file, random.nextInt(file.length + 20));

    for (String type : List.of("image/jpeg", "image/png", "image/webp", "video/mp4")) {
      assertThat(stripGps(file, type)).hasSameSizeAs(file);
    }
    VideoMetadata.of(folder.resolve("file"));
  }
}
