package io.kodama.feature.emoji;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import javax.imageio.ImageIO;

/** Fills this feature's tables with marked data. */
final class EmojiMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) throws Exception {
    ScenarioUser user = scenario.user();
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(64, 64, BufferedImage.TYPE_INT_RGB), "png", png);
    user.upload("PUT /emoji/square", png.toByteArray());
  }
}
