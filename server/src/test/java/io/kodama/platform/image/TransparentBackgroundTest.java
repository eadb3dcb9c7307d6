package io.kodama.platform.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import javax.imageio.ImageIO;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransparentBackgroundTest {

  @ParameterizedTest
  @CsvSource({"000000, 000000", "FFFFFF, FFFFFF", "000000, FFFFFF"})
  void shouldKeepADrawingVisibleInItsThumbnail(String left, String right) throws IOException {
    BufferedImage drawing = new BufferedImage(48, 16, BufferedImage.TYPE_INT_ARGB);
    for (int y = 0; y < 16; y++) {
      for (int x = 0; x < 16; x++) {
        drawing.setRGB(x, y, 0xFF000000 | Integer.parseInt(left, 16));
        drawing.setRGB(32 + x, y, 0xFF000000 | Integer.parseInt(right, 16));
      }
    }

    ByteBuffer jpeg = RgbImage.onContrastingBackground(drawing).toJpeg();

    byte[] bytes = new byte[jpeg.remaining()];
    jpeg.get(bytes);
    BufferedImage thumbnail = ImageIO.read(new ByteArrayInputStream(bytes));
    int background = thumbnail.getRGB(24, 8) & 0xFF;
    assertThat(Math.abs((thumbnail.getRGB(8, 8) & 0xFF) - background)).isGreaterThan(100);
    assertThat(Math.abs((thumbnail.getRGB(40, 8) & 0xFF) - background)).isGreaterThan(100);
  }
}
