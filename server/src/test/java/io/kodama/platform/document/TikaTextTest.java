package io.kodama.platform.document;

import static io.kodama.platform.document.DocumentFormat.EMAIL;
import static io.kodama.platform.document.DocumentFormat.OFFICE;
import static io.kodama.platform.document.TestOfficeFiles.docx;
import static io.kodama.platform.document.TestOfficeFiles.openDocument;
import static io.kodama.platform.document.TestOfficeFiles.pptx;
import static io.kodama.platform.document.TestOfficeFiles.xml;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.poi.hslf.usermodel.HSLFSlideShow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TikaTextTest {

  private static final String WORD = "word/document.xml";
  private static final String RUBY_FIELD =
      "EQ \\* jc2 \\* \"Font:MS Mincho\" \\* hps10 \\o\\ad(\\s\\up 9(みつもり),見積)";

  @TempDir private Path folder;

  private static String paragraph(String text) {
    return "<a:p><a:r><a:t>" + text + "</a:t></a:r></a:p>";
  }

  private DocumentText extract(byte[] file) throws IOException {
    return TestDocuments.extract(folder, OFFICE, file);
  }

  private String text(byte[] file) throws IOException {
    return TestDocuments.text(folder, OFFICE, file);
  }

  private String email(String source) throws IOException {
    return TestDocuments.text(folder, EMAIL, source.getBytes(UTF_8));
  }

  private static String base64(byte[] bytes) {
    return Base64.getMimeEncoder().encodeToString(bytes);
  }

  private static TestOfficeFiles invoice() {
    return docx("""
    <w:p><w:r><w:t>In</w:t></w:r> <w:r><w:t>voice</w:t><w:tab/><w:t>R&amp;D</w:t></w:r>
      <w:del><w:r><w:delText>deleted</w:delText></w:r></w:del><w:r><w:instrText>PAGE</w:instrText></w:r></w:p>
    <w:tbl><w:tr><w:tc><w:p><w:r><w:t>left</w:t></w:r></w:p></w:tc><w:tc><w:p><w:r><w:t>right</w:t></w:r></w:p></w:tc></w:tr></w:tbl>
    <mc:Choice><w:p><w:r><w:t>box</w:t></w:r></w:p></mc:Choice><mc:Fallback><w:p><w:r><w:t>box</w:t></w:r></w:p></mc:Fallback>
    <w:p><w:r><w:footnoteReference w:id='1'/></w:r></w:p><v:textpath string='WordArt'/>
    """)
        .add(
            WORD,
            "header",
            "word/h.xml",
            "wordprocessingml.header",
            xml("w:hdr", paragraph("header")))
        .add(
            WORD,
            "footnotes",
            "word/f.xml",
            "wordprocessingml.footnotes",
            xml("w:footnotes", "<w:footnote w:id='1'>" + paragraph("footnote") + "</w:footnote>"))
        .add(
            WORD,
            "comments",
            "word/c.xml",
            "wordprocessingml.comments",
            xml("w:comments", "<w:comment w:id='1'>" + paragraph("comment") + "</w:comment>"));
  }

  @Test
  void shouldReadDocx() throws IOException {
    assertThat(text(invoice().build()))
        .isEqualTo("header/Invoice R&D/left right/box/footnote/comment/WordArt");
    assertThat(text(new TestOfficeFiles().put("notes.txt", "not a document").build())).isEmpty();
  }

  @Test
  void shouldSeparateTextBoxesTabsAndSuperscriptsOfDocx() throws IOException {
    String run = "<w:r><w:t>%s</w:t></w:r>";
    String raised = "<w:r><w:rPr><w:vertAlign w:val='superscript'/></w:rPr><w:t>%s</w:t></w:r>";
    String box = "<w:r><w:txbxContent><w:p>" + run + "</w:p></w:txbxContent></w:r>";
    String body =
        ("<w:p>" + run + raised + "<w:r><w:ptab/></w:r>" + run + raised + box + "</w:p>")
            .formatted("Smith", "2", "1", "st", "box");

    assertThat(text(docx(body).build())).isEqualTo("Smith 2/1st/box");
  }

  @Test
  void shouldReadTheFootnotesOfRtf() throws IOException {
    String rtf = "{\\rtf1\\pard office{\\*\\footnote first} hours{\\footnote second}}";

    assertThat(text(rtf.getBytes(UTF_8))).isEqualTo("office/first hours/second");
  }

  @Test
  void shouldReadADocumentWithInvalidProperties() throws IOException {
    String core =
        "http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties";
    String type = "application/vnd.openxmlformats-package.core-properties+xml";
    String title = "<a><title xmlns='http://purl.org/dc/elements/1.1/' xml:lang='en'>t</title></a>";
    TestOfficeFiles file = docx(paragraph("body")).add("", core, "docProps/core.xml", type, title);

    assertThat(text(file.build())).isEqualTo("body");
  }

  @Test
  void shouldReadAnHtmlChunkOfDocx() throws IOException {
    TestOfficeFiles file =
        docx("<w:altChunk r:id='a.html'/>")
            .add(WORD, "aFChunk", "word/a.html", "text/html", "<h1>報告</h1>Total");

    assertThat(text(file.build())).isEqualTo("報告/Total");
  }

  @Test
  void shouldKeepFuriganaApartFromTheBaseText() throws IOException {
    String word =
        """
        <w:p><w:r><w:t>お</w:t></w:r><w:r><w:ruby><w:rt><w:r><w:t>みつもり</w:t></w:r></w:rt>
          <w:rubyBase><w:r><w:t>見積</w:t></w:r></w:rubyBase></w:ruby></w:r><w:r><w:t>書</w:t></w:r></w:p>
        """;
    String writer =
        "<text:p>お<text:ruby><text:ruby-base>見積</text:ruby-base><text:ruby-text>みつもり</text:ruby-text></text:ruby>書</text:p>";
    String rtf =
        "{\\rtf1\\ansi\\pard お{\\field{\\*\\fldinst {\\loch\\f1 "
            + RUBY_FIELD.replace("\\", "\\\\")
            + "}}{\\fldrslt}}書\\par}";
    StringBuilder escaped = new StringBuilder();
    rtf.chars()
        .forEach(c -> escaped.append(c < 128 ? Character.toString(c) : "\\u" + (short) c + "?"));

    assertThat(text(docx(word).build())).isEqualTo("お見積書/みつもり");
    assertThat(text(openDocument("text", writer, "").build())).isEqualTo("お見積書/みつもり");
    assertThat(text(escaped.toString().getBytes(UTF_8))).isEqualTo("お見積書/みつもり");
    assertThat(text(TestOfficeFiles.doc("お\023" + RUBY_FIELD + "\025書"))).isEqualTo("お見積書/みつもり");
  }

  @Test
  void shouldNumberSlidesInTheirDisplayedOrder() throws IOException {
    String[] slides =
        IntStream.rangeClosed(1, 12).mapToObj(i -> paragraph("Slide " + i)).toArray(String[]::new);
    slides[1] = "<a:p><a:fld type='slidenum'><a:t>2</a:t></a:fld></a:p>";

    DocumentText text = extract(pptx(slides).build());

    assertThat(text.pages()).containsExactly(1, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);
    assertThat(text.passages()).isEqualTo(text.pages().stream().map(i -> "Slide " + i).toList());
  }

  @Test
  void shouldReadTheChartsNotesCommentsAndMastersOfSlides() throws IOException {
    String slide = "ppt/s1.xml";
    String modern = "http://schemas.microsoft.com/office/2018/10/relationships/comments";
    String prompt = "<p:sp><p:ph/>" + paragraph("Click to edit") + "</p:sp>";
    TestOfficeFiles file =
        pptx(paragraph("title"))
            .add(
                slide,
                "slideLayout",
                "ppt/l.xml",
                "presentationml.slideLayout",
                xml("p:sldLayout", prompt + paragraph("layout")))
            .add(
                slide,
                "notesSlide",
                "ppt/n.xml",
                "presentationml.notesSlide",
                xml("p:notes", paragraph("note")))
            .add(
                slide,
                modern,
                "ppt/m.xml",
                "presentationml.comments",
                xml("p:cmLst", paragraph("comment")))
            .add(
                slide,
                "chart",
                "ppt/c.xml",
                "drawingml.chart",
                xml("c:chart", "<c:v>Revenue</c:v><c:v>Osaka</c:v>"))
            .add(
                "ppt/presentation.xml",
                "slideMaster",
                "ppt/master.xml",
                "presentationml.slideMaster",
                xml("p:sldMaster", prompt + paragraph("master")));

    assertThat(text(file.build())).isEqualTo("title/layout/note/comment/Revenue Osaka/master");
  }

  @Test
  void shouldReadOpenDocument() throws IOException {
    String body =
        """
        <text:tracked-changes><text:p>deleted</text:p></text:tracked-changes>
        <text:h>In<text:span>voice</text:span><text:s/>due</text:h>
        <text:p>see<text:note><text:note-citation>1</text:note-citation><text:p>footnote</text:p></text:note>below</text:p>
        """;
    String sheet = "<table:table table:name='Budget'><text:p>1,234</text:p></table:table>";
    String slides = "<draw:page/><draw:page><text:p>second</text:p></draw:page>";

    assertThat(text(openDocument("text", body, "footer").build()))
        .isEqualTo("Invoice due/see/footnote below/footer");
    assertThat(text(openDocument("spreadsheet", sheet, "footer").build()))
        .isEqualTo("Budget/1,234/footer");
    assertThat(extract(openDocument("presentation", slides, "footer").build()).pages())
        .containsExactly(2);
  }

  @Test
  void shouldReadDocPptAndRtf() throws IOException {
    ByteArrayOutputStream ppt = new ByteArrayOutputStream();
    try (HSLFSlideShow show = new HSLFSlideShow()) {
      show.createSlide().addTitle().setText("Agenda");
      show.createSlide();
      show.createSlide().createTextBox().setText("予算");
      show.write(ppt);
    }

    assertThat(text(TestOfficeFiles.doc("Signed 契約書"))).isEqualTo("Signed 契約書");
    assertThat(text("{\\rtf1\\ansi\\pard Caf\\'e9 {\\b men}u\\par Tea}".getBytes(UTF_8)))
        .isEqualTo("Café menu/Tea");
    assertThat(extract(ppt.toByteArray()).passages()).containsExactly("Agenda", "予算");
    assertThat(extract(ppt.toByteArray()).pages()).containsExactly(1, 3);
  }

  @Test
  void shouldReadADrawingThatWasPastedAsAMetafile() throws IOException {
    String header = "010009000003" + "00".repeat(12);
    String textOut =
        "08000000"
            + "2105"
            + "0400"
            + HexFormat.of().formatHex("Cost".getBytes(UTF_8))
            + "00000000";
    String rtf = "{\\rtf1\\pard{\\pict\\wmetafile8 " + header + textOut + "030000000000}}";

    assertThat(text(rtf.getBytes(UTF_8))).isEqualTo("Cost");
  }

  @Test
  void shouldDecodeEmails() throws IOException {
    Charset jis = Charset.forName("ISO-2022-JP");
    String japanese =
        """
        From: Mei <mei@example.com>
        Subject: =?ISO-2022-JP?B?%s?=
        Content-Type: text/plain; charset=ISO-2022-JP
        Content-Transfer-Encoding: base64

        %s
        """
            .formatted(base64("請求書".getBytes(jis)), base64("月末です".getBytes(jis)));
    String multipart =
        """
        Subject: Lunch
        To: ann@example.com
        Content-Type: multipart/mixed; boundary=b

        --b
        Content-Type: text/html; charset=iso-8859-7
        Content-Transfer-Encoding: quoted-printable

        <p>=E3=DC=F4=E1 sand=
        wich
        --b
        Content-Type: application/octet-stream
        Content-Transfer-Encoding: base64

        %s
        --b
        Content-Type: application/pdf
        Content-Transfer-Encoding: base64

        %s
        --b--
        """
            .formatted(base64(TestDocuments.docx("Menu")), base64(TestDocuments.pdf("One", "Two")));

    assertThat(email(japanese)).isEqualTo("請求書/Mei <mei@example.com>/月末です");
    assertThat(email(multipart)).isEqualTo("Lunch/ann@example.com/γάτα sandwich/Menu/One/Two");
  }

  @Test
  void shouldLimitTheDepthAndNumberOfEmbeddedFiles() throws IOException {
    String nested = "Subject: Again\nContent-Type: message/rfc822\n\n".repeat(1_000);
    String wide = "Content-Type: multipart/mixed; boundary=b\n\n" + "--b\n\npart\n".repeat(1_000);

    assertThat(email(nested)).isEqualTo("Again/Again/Again/Again");
    assertThat(email(wide).split("/", -1)).hasSizeBetween(100, 128);
  }

  @Test
  void shouldStopDecompressingAnEntryAtItsLimit() throws IOException {
    String padding = " ".repeat((int) OfficeArchive.MAX_ENTRY_BYTES);
    String body = "<text:p>before</text:p>" + padding + "<text:p>after</text:p>";

    assertThat(text(openDocument("text", body, "footer").build())).isEqualTo("before/footer");
  }

  @Test
  void shouldReadPastManyCharacterReferences() throws IOException {
    String body = "&amp;".repeat(200_000) + "<text:p>end</text:p>";

    assertThat(text(openDocument("text", body, "").build())).isEqualTo("end");
  }

  @Test
  void shouldExpandNoEntitiesAndFollowNoLinks() throws IOException {
    Path other = Files.writeString(folder.resolve("other.txt"), "external");
    StringBuilder laughs = new StringBuilder("<!ENTITY e0 'lol'>");
    for (int i = 1; i <= 9; i++) {
      laughs.append("<!ENTITY e%s '%s'>".formatted(i, ("&e" + (i - 1) + ";").repeat(10)));
    }
    try (ServerSocketChannel listener = ServerSocketChannel.open()) {
      listener
          .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
          .configureBlocking(false);
      String url = "http://127.0.0.1:" + listener.socket().getLocalPort() + "/";
      for (String type :
          List.of(
              "[" + laughs + "]",
              "[<!ENTITY e9 SYSTEM '" + other.toUri() + "'>]",
              "SYSTEM '" + url + "'")) {
        String content = "<!DOCTYPE a " + type + ">" + xml("a", "<text:p>&e9;</text:p>");

        assertThat(text(openDocument("text", "", "footer").put("content.xml", content).build()))
            .isEqualTo("footer");
      }
      TestOfficeFiles linked =
          docx(paragraph("body"))
              .link(WORD, "aFChunk", "Id='a' TargetMode='External' Target='" + other.toUri() + "'")
              .link(WORD, "oleObject", "Id='b' TargetMode='External' Target='" + url + "'");

      assertThat(text(linked.build())).isEqualTo("body");
      assertThat(listener.accept()).isNull();
    }
  }

  @Test
  void shouldReturnValidPassagesForShuffledElements() {
    List<TestOfficeFiles> files =
        List.of(
            invoice(),
            CellFormatsTest.budget(),
            pptx(paragraph("a"), paragraph("b")),
            openDocument("presentation", "<draw:page><text:p>a</text:p></draw:page>", "b"));
    List<String> extras =
        List.of("", "<text:p>a</text:p><draw:page/>", paragraph("&#x85;&#xFFFA;"));
    Fuzz.forEachSeed(
        random ->
            extract(
                Fuzz.pick(random, files)
                    .build(
                        part -> {
                          List<String> tags = new ArrayList<>(List.of(part.split("(?=<)", -1)));
                          tags.add(1 + random.nextInt(tags.size() - 1), Fuzz.pick(random, tags));
                          tags.add(1, Fuzz.pick(random, extras));
                          return random.nextInt(4) == 0 ? String.join("", tags) : part;
                        })));
  }
}
