package io.kodama.platform.document;

import static io.kodama.platform.document.DocumentFormat.HTML;
import static io.kodama.platform.document.DocumentFormat.OFFICE;
import static io.kodama.platform.document.DocumentFormat.PDF;
import static io.kodama.platform.document.DocumentFormat.TEXT;
import static io.kodama.platform.document.TestDocuments.relationships;
import static io.kodama.platform.document.TestDocuments.xml;
import static io.kodama.platform.document.TestDocuments.zip;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.platform.media.ContentType;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationText;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationWidget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentFormatTest {

  private static final String[] DOCX = {
    "_rels/.rels",
    relationships("officeDocument", "/word/main.xml"),
    "word/main.xml",
    xml(
        "w:document",
        """
        <w:p><w:r><w:t>In</w:t></w:r> <w:r><w:t>voice</w:t><w:tab/><w:t>R&amp;D</w:t></w:r>
          <w:del><w:delText>deleted</w:delText></w:del><w:instrText>PAGE</w:instrText></w:p>
        <w:p><w:ruby><w:rt><w:t>みつもり</w:t></w:rt><w:rubyBase><w:t>見積</w:t></w:rubyBase></w:ruby><w:t>書</w:t></w:p>
        <w:tr><w:tc><w:p><w:t>left</w:t></w:p></w:tc><w:tc><w:p><w:t>right</w:t></w:p></w:tc></w:tr>
        <mc:Choice><w:p><w:t>box</w:t></w:p></mc:Choice><mc:Fallback><w:p><w:t>box</w:t></w:p></mc:Fallback>
        """),
    "word/_rels/main.xml.rels",
    relationships("header", "h.xml", "footnotes", "f.xml", "comments", "c.xml", "styles", "s.xml"),
    "word/h.xml",
    paragraph("header"),
    "word/f.xml",
    paragraph("footnote"),
    "word/c.xml",
    paragraph("comment"),
    "word/s.xml",
    paragraph("style")
  };

  private static final String[] XLSX = {
    "_rels/.rels",
    relationships("officeDocument", "xl/workbook.xml"),
    "xl/workbook.xml",
    xml("workbook", "<sheet name='Budget' r:id='r2'/><sheet name='Notes' r:id='r1'/>"),
    "xl/_rels/workbook.xml.rels",
    relationships("worksheet", "a/1.xml", "worksheet", "a/2.xml", "sharedStrings", "s.xml"),
    "xl/s.xml",
    xml("sst", "<si><t>経費</t><rPh><t>ケイヒ</t></rPh></si><si><r><t>To</t></r><r><t>tal</t></r></si>"),
    "xl/a/2.xml",
    xml(
        "worksheet",
        """
        <row><c t='s'><v>1</v></c><c t='s'><v>0</v></c><c t='s'><v>9</v></c><c t='b'><v>1</v></c></row>
        <row><c><f>SUM(A1)</f><v>4200</v></c><c><v>1.1000000000000001</v></c></row>
        <headerFooter><oddHeader>&amp;C&amp;"Arial,Bold"&amp;12Draft</oddHeader></headerFooter>
        """),
    "xl/a/1.xml",
    xml("worksheet", "<row><c t='inlineStr'><is><t>in_x000D_line</t></is></c></row>"),
    "xl/a/_rels/1.xml.rels",
    relationships("comments", "../c.xml", "drawing", "../d.xml"),
    "xl/c.xml",
    xml("comments", "<author>Ann</author><text><r><t>one</t></r></text><text><t>two</t></text>"),
    "xl/d.xml",
    paragraph("shape")
  };

  private static final String[] PPTX = {
    "_rels/.rels",
    relationships("officeDocument", "ppt/p.xml"),
    "ppt/p.xml",
    xml("p:presentation", "<p:sldId id='7' r:id='r2'/><p:sldId r:id='r3'/><p:sldId r:id='r1'/>"),
    "ppt/_rels/p.xml.rels",
    relationships("slide", "1.xml", "slide", "2.xml", "slide", "3.xml"),
    "ppt/1.xml",
    paragraph("last"),
    "ppt/2.xml",
    paragraph("first"),
    "ppt/3.xml",
    xml("p:sld", "<a:p><a:fld><a:t>2</a:t></a:fld></a:p>"),
    "ppt/_rels/2.xml.rels",
    relationships("notesSlide", "n.xml", "comments", "c.xml", "drawing", "2.xml"),
    "ppt/n.xml",
    paragraph("note"),
    "ppt/c.xml",
    xml("p:cmLst", "<p:text>comment</p:text>")
  };

  private static final String[] ODT = {
    "content.xml",
    xml(
        "office:text",
        """
        <text:tracked-changes><text:p>deleted</text:p></text:tracked-changes>
        <text:h>In<text:span>voice</text:span><text:s/>due</text:h>
        <text:p><text:ruby-base>見積</text:ruby-base><text:ruby-text>みつもり</text:ruby-text>書</text:p>
        <text:p>see<text:note-citation>1</text:note-citation><text:p>footnote</text:p>below</text:p>
        """),
    "styles.xml",
    xml("style:header", "<text:p>header</text:p>")
  };

  private static final String PAGE =
      """
      <title>Title</title><style>p {}</style><script>hidden()</script>
      <div>one <b>in</b>voice<p>two&amp;<br>three</p>four<table><tr><td>a<td>b</table></div>
      <template><p>hidden</p></template><p><ruby>見積<rt>みつもり</rt></ruby>
        書</p></body>tail
      """;

  @TempDir private Path folder;

  private static String paragraph(String text) {
    return xml("part", "<a:p><a:t>" + text + "</a:t></a:p>");
  }

  private DocumentText extract(DocumentFormat format, byte[] content) throws IOException {
    return TestDocuments.extract(folder, format, content);
  }

  private String text(DocumentFormat format, byte[] content) throws IOException {
    return String.join("|", extract(format, content).passages()).replace('\n', '/');
  }

  private static Optional<DocumentFormat> detect(String name, byte[] content) {
    return DocumentFormat.detect(content, ContentType.of(content, name), name, content.length);
  }

  @Test
  void shouldDetectTheFormatByContent() throws IOException {
    assertThat(detect("report.zip", zip(DOCX))).contains(OFFICE);
    assertThat(detect("report", TestDocuments.pdf("a"))).contains(PDF);
    assertThat(detect("a.html", "<p>名前".getBytes(UTF_16LE))).contains(HTML);
    assertThat(detect("a.csv", "名前,金額".getBytes(UTF_16LE))).contains(TEXT);
    assertThat(detect("a.txt", "\uFEFFname".getBytes(UTF_16LE))).contains(TEXT);
    assertThat(detect("a.txt", "見積書".getBytes(Charset.forName("Shift_JIS")))).contains(TEXT);
    assertThat(detect("a.json", "{}".getBytes(UTF_8))).contains(TEXT);
    assertThat(detect("a.rtf", "{\\rtf1 a}".getBytes(UTF_8))).isEmpty();
    assertThat(DocumentFormat.detect(zip(DOCX), "application/zip", "a.docx", 1L << 30)).isEmpty();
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
        .containsExactly("The quarterly invoice is due", "山田", "Third\nCheck this", "山田");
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

  @Test
  void shouldReadOfficeOpenXml() throws IOException {
    assertThat(text(OFFICE, zip(DOCX)))
        .isEqualTo("Invoice R&D/見積書/left/right/box/header/footnote/comment");
    assertThat(text(OFFICE, zip(XLSX)))
        .isEqualTo("Budget/Total 経費/4200 1.1/Draft/Notes/in line/one/two/shape");
    assertThat(extract(OFFICE, zip(XLSX)).pages()).isEmpty();
    assertThat(text(OFFICE, zip(PPTX))).isEqualTo("first/note/comment|last");
    assertThat(extract(OFFICE, zip(PPTX)).pages()).containsExactly(1, 3);
    assertThat(text(OFFICE, zip("notes.txt", "not a document"))).isEmpty();
  }

  @Test
  void shouldReadOpenDocument() throws IOException {
    String sheet =
        "<table:table table:name='Budget'><text:p>1</text:p><text:p>2</text:p></table:table>";
    String slides = "<draw:page/><draw:page><text:p>second</text:p></draw:page>";

    assertThat(text(OFFICE, zip(ODT))).isEqualTo("Invoice due/見積書/see/footnote/below/header");
    assertThat(text(OFFICE, zip("content.xml", xml("office:spreadsheet", sheet))))
        .isEqualTo("Budget/1/2");
    assertThat(extract(OFFICE, zip("content.xml", xml("office:presentation", slides))).pages())
        .containsExactly(2);
  }

  @Test
  void shouldReadHtmlInDocumentOrder() throws IOException {
    assertThat(text(HTML, PAGE.getBytes(UTF_8)))
        .isEqualTo("Title/one invoice/two&/three/four/a/b/見積書/tail");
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
  void shouldStopDecompressingAnEntryAtItsLimit() throws IOException {
    String padding = " ".repeat((int) XmlArchive.MAX_ENTRY_BYTES);
    String[] bomb = ODT.clone();
    bomb[1] = xml("office:text", "<text:p>before</text:p>" + padding + "<text:p>after</text:p>");

    assertThat(text(OFFICE, zip(bomb))).isEqualTo("before/header");
  }

  @Test
  void shouldExpandNoEntities() throws IOException {
    Path other = Files.writeString(folder.resolve("other.txt"), "external");
    StringBuilder laughs = new StringBuilder("<!ENTITY e0 'lol'>");
    for (int i = 1; i <= 9; i++) {
      laughs.append("<!ENTITY e%s '%s'>".formatted(i, ("&e" + (i - 1) + ";").repeat(10)));
    }
    for (String entities :
        List.of(laughs.toString(), "<!ENTITY e9 SYSTEM '" + other.toUri() + "'>")) {
      String content = "<!DOCTYPE a [" + entities + "]>" + xml("a", "<p>before</p><p>&e9;</p>");

      assertThat(text(OFFICE, zip("content.xml", content))).isEqualTo("before");
    }
  }

  @Test
  void shouldReadPastManyCharacterReferences() throws IOException {
    String content = xml("a", "&amp;".repeat(200_000) + "<p>end</p>");

    assertThat(text(OFFICE, zip("content.xml", content))).isEqualTo("end");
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
            OFFICE, zip(XLSX),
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
  void shouldReturnValidPassagesForShuffledElements() {
    Fuzz.forEachSeed(
        random -> {
          String[] parts = Fuzz.pick(random, List.of(DOCX, XLSX, PPTX, ODT)).clone();
          int index = random.nextInt(parts.length / 2) * 2 + 1;
          List<String> tags = new ArrayList<>(List.of(parts[index].split("(?=<)", -1)));
          tags.add(1 + random.nextInt(tags.size() - 1), Fuzz.pick(random, tags));
          tags.add(1, Fuzz.pick(random, List.of("", "<p>a</p><page/><p>b</p>", "<t>&#x85;</t>")));
          parts[index] = String.join("", tags);
          extract(OFFICE, zip(parts));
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
