package io.kodama.platform.document;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageTree;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.apache.pdfbox.util.Matrix;
import org.apache.pdfbox.util.Vector;
import org.jspecify.annotations.Nullable;

/** Extracts the text, form values and comments of each page of a PDF. */
final class PdfText extends PDFTextStripper {

  /** Form fields inherit values from their parents, which may form a cycle. */
  private static final int MAX_FIELD_DEPTH = 16;

  private final PassageWriter out;
  private final StringWriter pageText = new StringWriter();

  private PdfText(PassageWriter out) {
    this.out = out;
    setLineSeparator(PassageWriter.WRAP);
    setShouldSeparateByBeads(false);
  }

  /** Throws if the file needs a password to be opened. */
  static void extract(Path file, PassageWriter out) throws IOException {
    try (PDDocument pdf = Loader.loadPDF(file.toFile())) {
      PdfText text = new PdfText(out);
      text.writeText(pdf, text.pageText);
    }
  }

  @Override
  protected void processPages(PDPageTree pages) {
    for (PDPage page : pages) {
      out.nextPage();
      try {
        page.setRotation(0);
        processPage(page);
      } catch (IOException | RuntimeException e) {
        // The other pages may be intact.
      }
      out.append(pageText.getBuffer());
      pageText.getBuffer().setLength(0);
      COSArray annotations = page.getCOSObject().getCOSArray(COSName.ANNOTS);
      for (int i = 0; annotations != null && i < annotations.size(); i++) {
        COSDictionary field = annotations.getObject(i) instanceof COSDictionary each ? each : null;
        for (int depth = 0; field != null && depth < MAX_FIELD_DEPTH; depth++) {
          writeValue(field.getDictionaryObject(COSName.V, COSName.CONTENTS));
          field = field.containsKey(COSName.V) ? null : field.getCOSDictionary(COSName.PARENT);
        }
      }
    }
  }

  private void writeValue(@Nullable COSBase value) {
    if (value instanceof COSString string) {
      out.appendLine(string.getString());
    } else if (value instanceof COSStream stream) {
      out.appendLine(stream.toTextString());
    } else if (value instanceof COSArray choices) {
      choices.forEach(choice -> writeValue(choice instanceof COSString ? choice : null));
    }
  }

  /** Turns each glyph upright. Sorting by position would scramble vertical Japanese. */
  @Override
  protected void showGlyph(Matrix glyph, PDFont font, int code, Vector advance) throws IOException {
    double angle = Math.atan2(glyph.getShearY(), glyph.getScaleX());
    Matrix turn = Matrix.getRotateInstance(Math.abs(angle) < 0.05 ? 0 : -angle, 0, 0);
    Matrix original = getGraphicsState().getCurrentTransformationMatrix();
    getGraphicsState().setCurrentTransformationMatrix(original.multiply(turn));
    super.showGlyph(glyph.multiply(turn), font, code, advance);
    getGraphicsState().setCurrentTransformationMatrix(original);
  }

  /** Marks superscripts. The text lacks the glyphs of ligatures, which PDFBox has expanded. */
  @Override
  protected void writeString(String text, List<TextPosition> glyphs) {
    StringBuilder marked = new StringBuilder(text);
    for (int i = 1, at = 0; i < glyphs.size(); i++) {
      at = Math.max(at, marked.indexOf(glyphs.get(i).getUnicode(), at + 1));
      if (isSuperscriptEdge(glyphs.get(i - 1), glyphs.get(i))) {
        marked.insert(at++, PassageWriter.SUPERSCRIPT);
      }
    }
    pageText.append(marked);
  }

  private static boolean isSuperscriptEdge(TextPosition a, TextPosition b) {
    float size = Math.abs(a.getYScale());
    float shrinkage = size - Math.abs(b.getYScale());
    float rise = (a.getY() - b.getY()) * Math.signum(shrinkage);
    return Math.abs(shrinkage) > 0.1 * size && rise > 0.15 * size;
  }
}
