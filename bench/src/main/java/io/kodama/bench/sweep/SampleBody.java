package io.kodama.bench.sweep;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;
import javax.imageio.ImageIO;
import javax.sound.sampled.AudioFileFormat;
import javax.sound.sampled.AudioFormat;
import javax.sound.sampled.AudioInputStream;
import javax.sound.sampled.AudioSystem;

/** The body of a request. Each generated file is unique, so the server cannot deduplicate it. */
final class SampleBody {

  private static final int IMAGE_PIXELS = 128;
  private static final int AUDIO_SAMPLES = 8_000;

  private final String contentType;
  private final byte[] bytes;

  private SampleBody(String contentType, byte[] bytes) {
    this.contentType = contentType;
    this.bytes = bytes;
  }

  /** Returns an image for {@code png}, audio for {@code wav}, and otherwise the text itself. */
  static SampleBody of(String text) {
    try {
      return switch (text) {
        case "png" -> new SampleBody("image/png", image());
        case "wav" -> new SampleBody("audio/wav", audio());
        case String json when json.startsWith("{") ->
            new SampleBody("application/json", json.getBytes(StandardCharsets.UTF_8));
        default ->
            new SampleBody("text/plain", text.translateEscapes().getBytes(StandardCharsets.UTF_8));
      };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] image() throws IOException {
    var image = new BufferedImage(IMAGE_PIXELS, IMAGE_PIXELS, BufferedImage.TYPE_INT_RGB);
    image.setRGB(0, 0, ThreadLocalRandom.current().nextInt());
    var out = new ByteArrayOutputStream();
    ImageIO.write(image, "png", out);
    return out.toByteArray();
  }

  private static byte[] audio() throws IOException {
    byte[] noise = new byte[AUDIO_SAMPLES];
    ThreadLocalRandom.current().nextBytes(noise);
    var format = new AudioFormat(AUDIO_SAMPLES, 8, 1, false, false);
    var out = new ByteArrayOutputStream();
    AudioSystem.write(
        new AudioInputStream(new ByteArrayInputStream(noise), format, AUDIO_SAMPLES),
        AudioFileFormat.Type.WAVE,
        out);
    return out.toByteArray();
  }

  String contentType() {
    return contentType;
  }

  byte[] bytes() {
    return bytes;
  }
}
