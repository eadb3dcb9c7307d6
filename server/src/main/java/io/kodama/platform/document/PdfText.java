package io.kodama.platform.document;

import java.io.IOException;
import java.io.Writer;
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

  private PdfText(PassageWriter out) {
    this.out = out;
    setShouldSeparateByBeads(false);
  }

  /** Throws if the file needs a password to be opened. */
  static void extract(Path file, PassageWriter out) throws IOException {
    try (PDDocument pdf = Loader.loadPDF(file.toFile())) {
      new PdfText(out).writeText(pdf, Writer.nullWriter());
    }
  }

  @Override
  protected void processPages(PDPageTree pages) {
    int number = 0;
    for (PDPage page : pages) {
      out.startPage(++number);
      try {
        page.setRotation(0);
        processPage(page);
      } catch (PassageWriter.FullException e) {
        throw e;
      } catch (IOException | RuntimeException e) {
        // The other pages may be intact.
      }
      COSArray annotations = page.getCOSObject().getCOSArray(COSName.ANNOTS);
      for (int i = 0; annotations != null && i < annotations.size(); i++) {
        if (annotations.getObject(i) instanceof COSDictionary annotation) {
          writeValue(annotation.getDictionaryObject(COSName.CONTENTS));
          writeValue(findFieldValue(annotation));
        }
      }
    }
  }

  private static @Nullable COSBase findFieldValue(COSDictionary widget) {
    COSDictionary field = widget;
    for (int depth = 0; field != null && depth < MAX_FIELD_DEPTH; depth++) {
      if (field.containsKey(COSName.V)) {
        return field.getDictionaryObject(COSName.V);
      }
      field = field.getCOSDictionary(COSName.PARENT);
    }
    return null;
  }

  private void writeValue(@Nullable COSBase value) {
    if (value instanceof COSString string) {
      out.appendLine(string.getString());
    } else if (value instanceof COSStream stream) {
      out.appendLine(stream.toTextString());
    } else if (value instanceof COSArray choices) {
      for (COSBase choice : choices) {
        writeValue(choice instanceof COSString ? choice : null);
      }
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

  /** Separates superscripts, such as footnote marks. The joined form is for m² and 1st. */
  @Override
  protected void writeString(String text, List<TextPosition> glyphs) {
    StringBuilder marked = new StringBuilder(text);
    for (int i = glyphs.size() - 1; i > 0 && glyphs.size() == text.length(); i--) {
      TextPosition glyph = glyphs.get(i);
      if (Math.abs(glyph.getY() - glyphs.get(i - 1).getY()) > 0.15 * Math.abs(glyph.getYScale())) {
        marked.insert(i, ' ');
      }
    }
    out.append(marked.length() == text.length() ? text : marked + PassageWriter.annotation(text));
  }

  @Override
  protected void writeWordSeparator() {
    out.append(" ");
  }

  @Override
  protected void writeLineSeparator() {
    out.append(PassageWriter.WRAP);
  }
}
