package io.kodama.feature.emoji;

import io.kodama.app.api.AuditScenario;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.ImageIO;

/** Calls the audited operations of this feature. */
final class EmojiAuditScenario extends AuditScenario {

  @Override
  protected void run() throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(8, 8, BufferedImage.TYPE_INT_ARGB), "png", png);
    ann.put("/emoji/audited", png.toByteArray());
    admin.delete("/emoji/audited");
  }
}
