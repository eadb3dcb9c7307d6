package io.kodama.platform.document;

import static io.kodama.platform.document.DocumentFormat.EMAIL;
import static io.kodama.platform.document.DocumentFormat.HTML;
import static io.kodama.platform.document.DocumentFormat.OFFICE;
import static io.kodama.platform.document.DocumentFormat.PDF;
import static io.kodama.platform.document.DocumentFormat.TEXT;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.platform.media.ContentType;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSInteger;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationText;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationWidget;
import org.apache.pdfbox.util.Matrix;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentFormatTest {

  private static final String MAIL = "From: a@example.com\nDate: 1 May 2026\nSubject: a\n\nb";

  private static final String PAGE =
      """
      <title>Title</title><style>p {}</style><script>hidden()</script>
      <div>one <b>in</b>voice<p>two&amp;<br>three</p>four<sup>1</sup><table><tr><td>a<td>b</table></div>
      <template><p>hidden</p></template><p><ruby>見積<rt>みつもり</rt></ruby>
        書</p></body>tail
      """;

  @TempDir private Path folder;

  private DocumentText extract(DocumentFormat format, byte[] content) throws IOException {
    return TestDocuments.extract(folder, format, content);
  }

  private String text(DocumentFormat format, byte[] content) throws IOException {
    return TestDocuments.text(folder, format, content);
  }

  private static Optional<DocumentFormat> detect(String name, byte[] content) {
    return DocumentFormat.detect(content, ContentType.of(content, name), name, content.length);
  }

  @Test
  void shouldDetectTheFormatByContent() throws IOException {
    assertThat(detect("report.zip", TestDocuments.docx("a"))).contains(OFFICE);
    assertThat(detect("report", TestDocuments.pdf("a"))).contains(PDF);
    assertThat(detect("a.html", "<p>名前".getBytes(UTF_16LE))).contains(HTML);
    assertThat(detect("a.csv", "名前,金額".getBytes(UTF_16LE))).contains(TEXT);
    assertThat(detect("a.txt", "\uFEFFname".getBytes(UTF_16LE))).contains(TEXT);
    assertThat(detect("a.txt", "見積書".getBytes(Charset.forName("Shift_JIS")))).contains(TEXT);
    assertThat(detect("a.json", "{}".getBytes(UTF_8))).contains(TEXT);
    assertThat(detect("a.rtf", "{\\rtf1 a}".getBytes(UTF_8))).contains(OFFICE);
    assertThat(detect("a", TestOfficeFiles.doc("a"))).contains(OFFICE);
    assertThat(detect("a.eml", MAIL.getBytes(UTF_8))).contains(EMAIL);
    assertThat(detect("a", MAIL.getBytes(UTF_8))).contains(EMAIL);
    assertThat(detect("minutes.txt", MAIL.getBytes(UTF_8))).contains(TEXT);
    assertThat(
            DocumentFormat.detect(TestDocuments.docx("a"), "application/zip", "a.docx", 1L << 30))
        .isEmpty();
  }

  @Test
  void shouldReadPdfPagesWithFormValuesAndComments() throws IOException {
    PDDocument pdf = TestDocuments.newPdf("The quarterly in-\nvoice is\ndue", "", "Third", "");
    PDAnnotationWidget widget = new PDAnnotationWidget();
    COSDictionary field = new COSDictionary();
    field.setString(COSName.V, "山田");
    widget.getCOSObject().setItem(COSName.PARENT, field);
    pdf.getPage(1).setAnnotations(List.of(widget));
    PDAnnotationText comment = new PDAnnotationText();
    comment.setContents("Check this");
    pdf.getPage(2).setAnnotations(List.of(comment));
    pdf.getPage(3).setAnnotations(List.of(widget));

    DocumentText text = extract(PDF, TestDocuments.save(pdf));

    assertThat(text.passages())
        .containsExactly("The quarterly in-\nvoice is due", "山田", "Third\nCheck this", "山田");
    assertThat(text.pages()).containsExactly(1, 2, 3, 4);
  }

  @Test
  void shouldReadAnEncryptedPdfOnlyIfItOpensWithoutAPassword() throws IOException {
    assertThat(text(PDF, encryptedPdf(""))).isEqualTo("Contract");
    assertThat(text(PDF, encryptedPdf("secret"))).isEmpty();
  }

  private static byte[] encryptedPdf(String userPassword) throws IOException {
    PDDocument pdf = TestDocuments.newPdf("Contract");
    var policy = new StandardProtectionPolicy("owner", userPassword, new AccessPermission(0));
    policy.setEncryptionKeyLength(256);
    pdf.protect(policy);
    return TestDocuments.save(pdf);
  }

  private interface Drawing {
    void draw(PDPageContentStream content, PDFont font) throws IOException;
  }

  private String pdfText(int rotation, Drawing drawing) throws IOException {
    PDDocument pdf = TestDocuments.newPdf("");
    pdf.getPage(0).setRotation(rotation);
    try (PDPageContentStream content = new PDPageContentStream(pdf, pdf.getPage(0))) {
      PDFont font = new PDType1Font(Standard14Fonts.FontName.HELVETICA);
      content.beginText();
      content.setFont(font, 10);
      content.newLineAtOffset(50, 700);
      drawing.draw(content, font);
      content.endText();
    }
    return text(PDF, TestDocuments.save(pdf));
  }

  @Test
  void shouldReadTurnedTextAndPagesOfAPdf() throws IOException {
    for (int rotation : List.of(0, 90, 180, 270)) {
      for (int degrees : List.of(45, 90, 180, 270)) {
        Drawing drawing =
            (content, _) -> {
              content.showText("upright");
              content.setTextMatrix(Matrix.getRotateInstance(Math.toRadians(degrees), 200, 300));
              content.showText("annual inspection");
              content.newLineAtOffset(0, -12);
              content.showText("report");
            };

        assertThat(pdfText(rotation, drawing)).isEqualTo("upright annual inspection report");
      }
    }
  }

  @Test
  void shouldReadVerticalJapaneseInAPdf() throws IOException {
    Drawing columns =
        (content, font) -> {
          String text = "サーバの会議は十時";
          COSArray names = new COSArray(List.of(COSInteger.get('A')));
          text.chars().forEach(c -> names.add(COSName.getPDFName("uni%04X".formatted(c))));
          COSDictionary encoding = new COSDictionary();
          encoding.setItem(COSName.DIFFERENCES, names);
          font.getCOSObject().setItem(COSName.ENCODING, encoding);
          for (int i = 0; i < text.length(); i++) {
            double angle = text.charAt(i) == 'ー' ? -Math.PI / 2 : 0;
            int column = i / 5;
            content.setTextMatrix(
                Matrix.getRotateInstance(angle, 300 - 20 * column, 700 - 10 * (i % 5)));
            content.showText(Character.toString('A' + i));
          }
        };

    assertThat(pdfText(0, columns)).isEqualTo("サーバの会議は十時");
  }

  @Test
  void shouldSeparateAFootnoteMarkInAPdf() throws IOException {
    Drawing footnote =
        (content, font) -> {
          String[] runs = {"office", "12", " on the 1", "st", " has 9 m", "2", " ", "3", "See"};
          for (int i = 0; i < runs.length; i++) {
            content.setFont(font, i % 2 == 0 ? 10 : 6);
            content.setTextRise(i % 2 == 0 ? 0 : 3.5f);
            content.showText(runs[i]);
          }
        };

    assertThat(pdfText(0, footnote)).isEqualTo("office 12 on the 1st has 9 m2 3 See");
  }

  @Test
  void shouldRemoveTheColorsOfALog() throws IOException {
    byte[] log = "\033[1;31mERROR\033[0m \033[1mconn\033(B\033[mection".getBytes(UTF_8);

    assertThat(text(TEXT, log)).isEqualTo("ERROR connection");
  }

  @Test
  void shouldReportWhetherTheParserFinished() throws IOException {
    Path damaged = Files.writeString(folder.resolve("damaged"), "PK\3\4");
    Path full = Files.write(folder.resolve("full"), TestDocuments.docx("word ".repeat(60_000)));

    assertThat(OFFICE.extract(damaged, (_, _) -> {})).isFalse();
    assertThat(OFFICE.extract(full, (_, _) -> {})).isTrue();
  }

  @Test
  void shouldReadHtmlInDocumentOrder() throws IOException {
    assertThat(text(HTML, PAGE.getBytes(UTF_8)))
        .isEqualTo("Title/one invoice/two&/three/four 1/a/b/見積書/tail/みつもり");
  }

  @Test
  void shouldReadPastManyEmptyCellsOfHtml() throws IOException {
    String table = "<table>" + "<tr><td><td><td>".repeat(60_000) + "last";

    assertThat(text(HTML, table.getBytes(UTF_8))).isEqualTo("last");
  }

  @Test
  void shouldUseTheDeclaredEncodingOfHtml() throws IOException {
    String greek = "<meta http-equiv=content-type content='text/html; charset=iso-8859-7'>γάτα";
    Charset windows = Charset.forName("windows-31j");

    assertThat(text(HTML, greek.getBytes(Charset.forName("ISO-8859-7")))).isEqualTo("γάτα");
    assertThat(text(HTML, "<meta charset=Shift_JIS>髙①".getBytes(windows))).isEqualTo("髙①");
    assertThat(text(HTML, "<p>見積書".getBytes(windows))).isEqualTo("見積書");
  }

  @Test
  void shouldFindNoTextInBinaryData() throws IOException {
    assertThat(text(TEXT, new byte[1_000])).isEmpty();
    Fuzz.forEachSeed(
        random -> {
          byte[] bytes = new byte[1_000];
          random.nextBytes(bytes);

          assertThat(text(TEXT, bytes)).isEmpty();
        });
  }

  @Test
  void shouldKeepTheStartOfAHugeFile() throws IOException {
    String lines = "One more line of the log.\n".repeat(1_000_000);
    for (DocumentText text :
        List.of(extract(TEXT, lines.getBytes(UTF_8)), extract(OFFICE, TestDocuments.docx(lines)))) {
      assertThat(String.join("", text.passages()))
          .hasSizeBetween(DocumentText.MAX_CHARS - 1_000, DocumentText.MAX_CHARS);
      assertThat(text.passages()).allMatch(passage -> passage.endsWith("log."));
    }
  }

  @Test
  void shouldReturnValidPassagesForDamagedFiles() throws IOException {
    Map<DocumentFormat, byte[]> files =
        Map.of(
            PDF, TestDocuments.pdf("One", "Two"),
            OFFICE, CellFormatsTest.budget().build(),
            EMAIL, MAIL.getBytes(UTF_8),
            HTML, PAGE.getBytes(UTF_8),
            TEXT, PAGE.getBytes(UTF_16LE));
    Fuzz.forEachSeed(
        random -> {
          DocumentFormat format = Fuzz.pick(random, List.of(DocumentFormat.values()));
          byte[] file = files.get(format).clone();
          for (int i = random.nextInt(8); i >= 0; i--) {
            file[random.nextInt(file.length)] = (byte) random.nextInt(256);
          }
          extract(
              format,
              random.nextInt(4) > 0 ? file : Arrays.copyOf(file, random.nextInt(file.length)));
        });
  }

  @Test
  void shouldReadRepetitiveHtmlInLinearTime() {
    Fuzz.forEachRepetition(
        List.of("<div>", "<p>", "<b></b>", "<br>", "<table><td>", "<meta ", "<i></i><hr>", "&"),
        100_000,
        html -> extract(HTML, html.getBytes(UTF_8)));
  }
}
