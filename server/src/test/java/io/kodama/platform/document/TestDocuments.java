package io.kodama.platform.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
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
    return zip(
        "_rels/.rels",
        relationships("officeDocument", "word/document.xml"),
        "word/document.xml",
        xml("w:document", "<w:p><w:r><w:t>" + text + "</w:t></w:r></w:p>"));
  }

  /** Returns an archive of alternating names and contents. */
  static byte[] zip(String... entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (int i = 0; i < entries.length; i += 2) {
        ZipEntry entry = new ZipEntry(entries[i]);
        entry.setTime(0);
        zip.putNextEntry(entry);
        zip.write(entries[i + 1].getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  /** Wraps content in a root element that declares the usual prefixes. */
  static String xml(String root, String content) {
    StringBuilder xml = new StringBuilder("<" + root);
    for (String prefix : "w a p r mc office text table draw style dc".split(" ", -1)) {
      xml.append(" xmlns:%1$s='urn:%1$s'".formatted(prefix));
    }
    return xml + ">" + content + "</" + root + ">";
  }

  /** Returns relationships from alternating types and targets. Their IDs are r1, r2 and so on. */
  static String relationships(String... parts) {
    StringBuilder xml = new StringBuilder();
    for (int i = 0; i < parts.length; i += 2) {
      xml.append(
          "<Relationship Id='r%s' Type='urn:relationships/%s' Target='%s'/>"
              .formatted(i / 2 + 1, parts[i], parts[i + 1]));
    }
    return xml("Relationships", xml.toString());
  }

  /** Parses a file in this process, and fails if the server would reject a passage. */
  static DocumentText extract(Path folder, DocumentFormat format, byte[] content)
      throws IOException {
    DocumentText text = new DocumentText();
    format.extract(
        Files.write(folder.resolve("document"), content),
        (page, passage) -> {
          try {
            text.add(page, passage);
          } catch (IllegalArgumentException e) {
            throw new AssertionError(e);
          }
        });
    return text;
  }
}
