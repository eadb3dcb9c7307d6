package io.kodama.platform.image;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.rendering.ImageType;
import org.apache.pdfbox.rendering.PDFRenderer;

/** Renders the first page of a PDF. Password-protected files are not rendered. */
final class PdfPageRenderer {

  /** The PDF signature must occur within this many leading bytes. */
  static final int SIGNATURE_WINDOW = 1024;

  private static final String SIGNATURE = "%PDF-";

  /** Taller pages, such as receipts or unpaginated lists, are rendered narrower. */
  private static final float MAX_HEIGHT = 2f * ThumbnailRenderer.MAX_WIDTH;

  private PdfPageRenderer() {}

  static boolean isPdf(byte[] head) {
    return new String(head, StandardCharsets.ISO_8859_1).contains(SIGNATURE);
  }

  static Optional<RgbImage> render(Path file) throws IOException {
    try (PDDocument document = Loader.loadPDF(file.toFile())) {
      PDPage page = document.getPage(0);
      PDRectangle cropBox = page.getCropBox();
      boolean isRotated = page.getRotation() % 180 != 0;
      float width = isRotated ? cropBox.getHeight() : cropBox.getWidth();
      float height = isRotated ? cropBox.getWidth() : cropBox.getHeight();
      float scale = Math.min(ThumbnailRenderer.MAX_WIDTH / width, MAX_HEIGHT / height);
      if (!(width * scale >= 1 && height * scale >= 1)) {
        return Optional.empty(); // the page has no usable area
      }
      PDFRenderer renderer = new PDFRenderer(document);
      renderer.setSubsamplingAllowed(true);
      BufferedImage image = renderer.renderImage(0, scale, ImageType.RGB);
      return Optional.of(RgbImage.of(image));
    }
  }
}
