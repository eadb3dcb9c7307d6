package io.kodama.platform.fileworker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.fileworker.IconConverter.Result;
import io.kodama.platform.fileworker.IconConverter.Status;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class IconConverterIT {

  private static byte[] blank(String format, int side) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(side, side, BufferedImage.TYPE_INT_RGB), format, out);
    return out.toByteArray();
  }

  private static int width(ByteBuffer image) throws IOException {
    byte[] bytes = new byte[image.remaining()];
    image.get(bytes);
    return ImageIO.read(new ByteArrayInputStream(bytes)).getWidth();
  }

  @Test
  void shouldConvertAPhotoInTheWorker() throws IOException {
    Result avatar = IconConverter.AVATAR.convert(blank("jpeg", 600), "ann");

    assertThat(avatar.images()).extracting(IconConverterIT::width).containsExactly(96, 384);
  }

  @Test
  void shouldPassALargePngToTheWorker() throws IOException {
    Result emoji = IconConverter.EMOJI.convert(blank("png", 600), "ann");

    assertThat(emoji.contentType()).isEqualTo("image/png");
    assertThat(emoji.images()).extracting(IconConverterIT::width).containsExactly(128);
  }

  @Test
  void shouldReturnTheWorkersVerdictOnACorruptImage() throws IOException {
    byte[] truncated = Arrays.copyOf(blank("jpeg", 600), 20);

    assertThat(IconConverter.AVATAR.convert(truncated, "ann").status()).isEqualTo(Status.INVALID);
  }
}
