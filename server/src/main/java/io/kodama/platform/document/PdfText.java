package io.kodama.platform.document;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Iterator;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.text.PDFTextStripper;
import org.jspecify.annotations.Nullable;

/** Extracts the text, form values and comments of each page of a PDF. */
final class PdfText extends PDFTextStripper {

  /** Form fields inherit values from their parents, which may form a cycle. */
  private static final int MAX_FIELD_DEPTH = 16;

  private final PassageWriter out;
  private final Iterator<PDPage> pages;
  private int pageNumber;

  private PdfText(Iterator<PDPage> pages, PassageWriter out) {
    this.pages = pages;
    this.out = out;
  }

  /** Throws if the file needs a password to be opened. */
  static void extract(Path file, PassageWriter out) throws IOException {
    try (PDDocument pdf = Loader.loadPDF(file.toFile())) {
      PdfText text = new PdfText(pdf.getPages().iterator(), out);
      text.writeText(pdf, Writer.nullWriter());
      text.advanceTo(Integer.MAX_VALUE);
    }
  }

  @Override
  public void processPage(PDPage page) {
    advanceTo(getCurrentPageNo() - 1);
    out.startPage(getCurrentPageNo());
    try {
      super.processPage(page);
    } catch (PassageWriter.FullException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      // The other pages may be intact.
    }
    advanceTo(getCurrentPageNo());
  }

  /** Writes the annotations up to a page. PDFBox skips pages that have nothing else. */
  private void advanceTo(int lastPage) {
    while (pageNumber < lastPage && pages.hasNext()) {
      out.startPage(++pageNumber);
      COSArray annotations = pages.next().getCOSObject().getCOSArray(COSName.ANNOTS);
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
    out.endLine();
    if (value instanceof COSString string) {
      out.append(string.getString());
    } else if (value instanceof COSStream stream) {
      out.append(stream.toTextString());
    } else if (value instanceof COSArray choices) {
      for (COSBase choice : choices) {
        writeValue(choice instanceof COSString ? choice : null);
      }
    }
  }

  @Override
  protected void writeString(String text) {
    out.append(text);
  }

  @Override
  protected void writeWordSeparator() {
    out.endWord();
  }

  @Override
  protected void writeLineSeparator() {
    out.wrapLine();
  }
}
