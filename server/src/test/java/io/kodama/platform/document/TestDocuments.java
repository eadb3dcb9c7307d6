package io.kodama.platform.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;

/** Generates small documents. */
public final class TestDocuments {

  private TestDocuments() {}

  /** Returns a PDF with one page for each text, which must be Latin-1. */
  public static byte[] pdf(String... pages) throws IOException {
    return save(newPdf(pages));
  }

  /** An empty text gives a page without a content stream. */
  static PDDocument newPdf(String... pages) throws IOException {
    PDDocument pdf = new PDDocument();
    for (String text : pages) {
      PDPage page = new PDPage();
      pdf.addPage(page);
      if (!text.isEmpty()) {
        try (PDPageContentStream content = new PDPageContentStream(pdf, page)) {
          content.beginText();
          content.setFont(new PDType1Font(Standard14Fonts.FontName.HELVETICA), 10);
          content.newLineAtOffset(50, 700);
          for (String line : text.lines().toList()) {
            content.showText(line);
            content.newLineAtOffset(0, -12);
          }
          content.endText();
        }
      }
    }
    return pdf;
  }

  static byte[] save(PDDocument pdf) throws IOException {
    try (pdf) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      pdf.save(bytes, CompressParameters.NO_COMPRESSION);
      return bytes.toByteArray();
    }
  }

  /** Returns a DOCX file with one paragraph, which is not escaped. */
  public static byte[] docx(String text) throws IOException {
    return TestOfficeFiles.docx("<w:p><w:r><w:t>" + text + "</w:t></w:r></w:p>").build();
  }

  /** Returns the passages of a file, separated by bars, with a slash for each line feed. */
  static String text(Path folder, DocumentFormat format, byte[] content) throws IOException {
    return String.join("|", extract(folder, format, content).passages()).replace('\n', '/');
  }

  /** Parses a file in this process, and fails if the server would reject a passage. */
  static DocumentText extract(Path folder, DocumentFormat format, byte[] content)
      throws IOException {
    DocumentText text = new DocumentText();
    List<IllegalArgumentException> rejections = new ArrayList<>();
    format.extract(
        Files.write(folder.resolve("document"), content),
        (page, passage) -> {
          try {
            text.add(page, passage);
          } catch (IllegalArgumentException e) {
            rejections.add(e);
          }
        });
    assertThat(rejections).isEmpty();
    return text;
  }
}
