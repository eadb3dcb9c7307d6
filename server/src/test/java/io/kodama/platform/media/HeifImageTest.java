package io.kodama.platform.media;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.media.HeifImage.Size;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeifImageTest {

  private static final String LATITUDE = "LATITUDE-LATITUDE-LATITU";
  private static final byte[] HALF_WIDTH_CROP =
      ByteBuffer.allocate(32).putInt(2016).putInt(1).putInt(3024).putInt(1).array();

  @TempDir Path folder;

  private static byte[] box(String name, byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return ByteBuffer.allocate(8 + all.size())
        .putInt(8 + all.size())
        .put(name.getBytes(StandardCharsets.ISO_8859_1))
        .put(all.toByteArray())
        .array();
  }

  private static byte[] shorts(int... numbers) {
    ByteBuffer bytes = ByteBuffer.allocate(2 * numbers.length);
    Arrays.stream(numbers).forEach(number -> bytes.putShort((short) number));
    return bytes.array();
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /**
   * Returns a TIFF with only a GPS location, as Android writes it. Nothing else identifies it as
   * Exif.
   */
  private static byte[] exif() {
    ByteBuffer exif = ByteBuffer.allocate(4 + 80).putInt(0);
    ByteBuffer tiff = exif.slice(4, 80).order(ByteOrder.LITTLE_ENDIAN);
    tiff.put(text("II")).putShort((short) 42).putInt(8);
    tiff.putShort((short) 1).putShort((short) 0x8825).putShort((short) 4).putInt(1).putInt(30);
    tiff.position(30).putShort((short) 1);
    tiff.putShort((short) 2).putShort((short) 5).putInt(3).putInt(50);
    tiff.position(50).put(text(LATITUDE));
    return exif.array();
  }

  /**
   * Returns a 4032 by 3024 photo without pixel data. Item 1 is the image, and item 2 is its
   * metadata, in two extents.
   */
  private static byte[] photograph(byte[] transform) {
    byte[] brands = box("ftyp", text("heic\0\0\0\0mif1heic"));
    byte[] exif = exif();
    byte[] locations = shorts(0, 0, 0x4400, 1, 2, 0, 2, 0, 0, 0, 40, 0, 0, 0, exif.length - 40);
    byte[] items =
        box(
            "iinf",
            shorts(0, 0, 2),
            box("infe", shorts(0x0200, 0, 1, 0), text("hvc1\0")),
            box("infe", shorts(0x0200, 0, 2, 0), text("Exif\0")));
    byte[] size = box("ispe", shorts(0, 0, 0, 4032, 0, 3024));
    byte[] thumbnail = box("ispe", shorts(0, 0, 0, 320, 0, 240));
    byte[] properties =
        box(
            "iprp",
            box("ipco", thumbnail, size, transform),
            box(
                "ipma",
                shorts(0, 0, 0, 2),
                shorts(1),
                new byte[] {2, 2, (byte) 0x83},
                shorts(9, 0x0101)));
    byte[] primary = box("pitm", shorts(0, 0, 1));
    int start =
        brands.length
            + 12
            + primary.length
            + items.length
            + 8
            + locations.length
            + properties.length
            + 8;
    ByteBuffer.wrap(locations).putInt(14, start).putInt(22, start + 40);
    return join(
        brands,
        box("meta", shorts(0, 0), primary, items, box("iloc", locations), properties),
        box("mdat", exif));
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  private Path file(byte[] bytes) throws IOException {
    return Files.write(folder.resolve("file"), bytes);
  }

  @Test
  void shouldReturnDisplayedSize() throws IOException {
    assertThat(HeifImage.size(file(photograph(box("free"))))).contains(new Size(4032, 3024));
    assertThat(HeifImage.size(file(photograph(box("irot", new byte[] {3})))))
        .as("held upright")
        .contains(new Size(3024, 4032));
    assertThat(HeifImage.size(file(photograph(box("clap", HALF_WIDTH_CROP)))))
        .contains(new Size(2016, 3024));
    assertThat(HeifImage.size(file(text("GIF89a")))).isEmpty();
  }

  @Test
  void shouldRemoveGpsFromUnmarkedExif() throws IOException {
    byte[] photograph = photograph(box("irot", new byte[] {3}));
    assertThat(new String(photograph, StandardCharsets.ISO_8859_1)).contains(LATITUDE);

    Path file = file(photograph);
    assertThat(GpsStripper.strip(file, "image/heic")).isTrue();

    assertThat(Files.readAllBytes(file)).hasSameSizeAs(photograph);
    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain("LATI");
    assertThat(HeifImage.size(file)).contains(new Size(3024, 4032));
    assertThat(GpsStripper.strip(file, "image/heic")).as("no GPS data remains").isFalse();
  }

  @RepeatedTest(150)
  void shouldNeverThrowOnCorruptInput(RepetitionInfo run) throws IOException {
    Random random = new Random(run.getCurrentRepetition());
    byte[] bytes = photograph(box("irot", new byte[] {1}));
    for (int i = random.nextInt(20); i > 0; i--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
    }
    Path file = file(Arrays.copyOf(bytes, random.nextInt(bytes.length + 20)));

    HeifImage.size(file);
    GpsStripper.strip(file, "image/heic");
  }
}
