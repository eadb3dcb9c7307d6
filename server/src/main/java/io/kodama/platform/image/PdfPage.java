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
final class PdfPage {

  /** The PDF signature must occur within this many leading bytes. */
  static final int MARK_WITHIN = 1024;

  private static final String MARK = "%PDF-";

  /** Taller pages, such as receipts or unpaginated lists, are rendered narrower. */
  private static final float HIGHEST = 2f * Previews.WIDEST;

  private PdfPage() {}

  static boolean begins(byte[] beginning) {
    return new String(beginning, StandardCharsets.ISO_8859_1).contains(MARK);
  }

  static Optional<Pixels> read(Path file) throws IOException {
    try (PDDocument document = Loader.loadPDF(file.toFile())) {
      PDPage page = document.getPage(0);
      PDRectangle shown = page.getCropBox();
      boolean isOnItsSide = page.getRotation() % 180 != 0;
      float width = isOnItsSide ? shown.getHeight() : shown.getWidth();
      float height = isOnItsSide ? shown.getWidth() : shown.getHeight();
      float scale = Math.min(Previews.WIDEST / width, HIGHEST / height);
      if (!(width * scale >= 1 && height * scale >= 1)) {
        return Optional.empty(); // the page has no usable area
      }
      PDFRenderer renderer = new PDFRenderer(document);
      renderer.setSubsamplingAllowed(true);
      BufferedImage image = renderer.renderImage(0, scale, ImageType.RGB);
      return Optional.of(Pixels.of(image));
    }
  }
}
