package io.kodama.platform.document;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

/** Builds an Office Open XML or OpenDocument file part by part. */
final class TestOfficeFiles {

  private static final String OPEN_XML = "http://schemas.openxmlformats.org/";
  private static final String RELATIONSHIPS = OPEN_XML + "officeDocument/2006/relationships";
  private static final String TYPES = "application/vnd.openxmlformats-officedocument.";
  private static final String NAMESPACES =
      """
       xmlns='%1$sspreadsheetml/2006/main' xmlns:w='%1$swordprocessingml/2006/main'
       xmlns:p='%1$spresentationml/2006/main' xmlns:a='%1$sdrawingml/2006/main'
       xmlns:c='%1$sdrawingml/2006/chart' xmlns:mc='%1$smarkup-compatibility/2006'
       xmlns:r='%1$sofficeDocument/2006/relationships' xmlns:v='urn:schemas-microsoft-com:vml'
       xmlns:office='%2$soffice:1.0' xmlns:text='%2$stext:1.0' xmlns:table='%2$stable:1.0'
       xmlns:draw='%2$sdrawing:1.0' xmlns:style='%2$sstyle:1.0'
      """
          .formatted(OPEN_XML, "urn:oasis:names:tc:opendocument:xmlns:");

  private final Map<String, String> parts = new LinkedHashMap<>();
  private final Map<String, String> links = new LinkedHashMap<>();
  private final StringBuilder types = new StringBuilder();

  static TestOfficeFiles docx(String body) {
    return new TestOfficeFiles()
        .add(
            "",
            "officeDocument",
            "word/document.xml",
            "wordprocessingml.document.main",
            xml("w:document", "<w:body>" + body + "</w:body>"));
  }

  /** Returns a workbook whose sheet is named Budget and is {@code xl/1.xml}. */
  static TestOfficeFiles xlsx(String properties, String sheet) {
    String sheets = properties + "<sheets><sheet name='Budget' sheetId='1' r:id='1.xml'/></sheets>";
    return new TestOfficeFiles()
        .add(
            "",
            "officeDocument",
            "xl/workbook.xml",
            "spreadsheetml.sheet.main",
            xml("workbook", sheets))
        .add(
            "xl/workbook.xml",
            "worksheet",
            "xl/1.xml",
            "spreadsheetml.worksheet",
            xml("worksheet", sheet));
  }

  /** Returns a presentation whose slides are {@code ppt/s1.xml} and so on. */
  static TestOfficeFiles pptx(String... slides) {
    TestOfficeFiles file = new TestOfficeFiles();
    StringBuilder ids = new StringBuilder();
    for (int i = 1; i <= slides.length; i++) {
      ids.append("<p:sldId id='%d' r:id='s%d.xml'/>".formatted(255 + i, i));
      file.add(
          "ppt/presentation.xml",
          "slide",
          "ppt/s" + i + ".xml",
          "presentationml.slide",
          xml("p:sld", slides[i - 1]));
    }
    return file.add(
        "",
        "officeDocument",
        "ppt/presentation.xml",
        "presentationml.presentation.main",
        xml("p:presentation", "<p:sldIdLst>" + ids + "</p:sldIdLst>"));
  }

  /** Its styles precede its content in the archive, as in the files of LibreOffice. */
  static TestOfficeFiles openDocument(String kind, String body, String footer) {
    return new TestOfficeFiles()
        .put(
            "styles.xml",
            xml(
                "office:document-styles",
                "<style:footer><text:p>" + footer + "</text:p></style:footer>"))
        .put("content.xml", xml("office:" + kind, body));
  }

  /** Wraps content in a root element that declares the usual prefixes. */
  static String xml(String root, String content) {
    return "<" + root + NAMESPACES + ">" + content + "</" + root + ">";
  }

  TestOfficeFiles put(String name, String content) {
    parts.put(name, content);
    return this;
  }

  /** Adds a part and a relationship to it, whose ID is the part's file name. */
  TestOfficeFiles add(String source, String relation, String name, String type, String content) {
    String mediaType = type.contains("/") ? type : TYPES + type + "+xml";
    types.append("<Override PartName='/%s' ContentType='%s'/>".formatted(name, mediaType));
    String id = name.substring(name.lastIndexOf('/') + 1);
    return link(source, relation, "Id='%s' Target='/%s'".formatted(id, name)).put(name, content);
  }

  TestOfficeFiles link(String source, String relation, String attributes) {
    String type = relation.contains("/") ? relation : RELATIONSHIPS + "/" + relation;
    String element = "<Relationship Type='%s' %s/>".formatted(type, attributes);
    links.merge(source.replaceFirst("[^/]*$", "_rels/$0.rels"), element, String::concat);
    return this;
  }

  byte[] build() throws IOException {
    return build(UnaryOperator.identity());
  }

  byte[] build(UnaryOperator<String> edit) throws IOException {
    Map<String, String> entries = new LinkedHashMap<>(parts);
    String root = "<%s xmlns='" + OPEN_XML + "package/2006/%s'>%s</%1$s>";
    links.forEach(
        (name, list) ->
            entries.put(name, String.format(root, "Relationships", "relationships", list)));
    if (!types.isEmpty()) {
      String defaults =
          "<Default Extension='rels'"
              + " ContentType='application/vnd.openxmlformats-package.relationships+xml'/>";
      entries.put(
          "[Content_Types].xml", String.format(root, "Types", "content-types", defaults + types));
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (var part : entries.entrySet()) {
        ZipEntry entry = new ZipEntry(part.getKey());
        entry.setTime(0);
        zip.putNextEntry(entry);
        zip.write(edit.apply(part.getValue()).getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  /** Returns a Word 97 file with one paragraph, as in [MS-DOC]. POI cannot create one. */
  static byte[] doc(String paragraph) throws IOException {
    byte[] text = (paragraph + "\r").getBytes(UTF_16LE);
    int start = 2_048;
    int end = start + text.length;
    ByteBuffer main = ByteBuffer.allocate(4_096).order(ByteOrder.LITTLE_ENDIAN);
    main.putShort(0, (short) 0xA5EC).putShort(2, (short) 0xC1).putShort(32, (short) 14);
    main.putShort(62, (short) 22).putInt(76, text.length / 2).putShort(152, (short) 93);
    for (int page : new int[] {1_024, 1_536}) { // the character and paragraph properties
      main.putInt(page, start).putInt(page + 4, end).put(page + 511, (byte) 1);
    }
    main.put(1_536 + 8, (byte) 100).put(1_536 + 200, (byte) 2).put(start, text);

    ByteBuffer table = ByteBuffer.allocate(4_096).order(ByteOrder.LITTLE_ENDIAN);
    table
        .putInt(0, start)
        .putInt(4, end)
        .putInt(8, 2)
        .putInt(12, start)
        .putInt(16, end)
        .putInt(20, 3);
    table.put(100, (byte) 2).putInt(101, 16).putInt(109, text.length / 2).putInt(115, start);
    table.putInt(204, text.length / 2).putInt(210, -1).putShort(300, (short) 18);
    // The index, offset and size of the styles, sections, both properties, fonts, settings and
    // pieces.
    int[][] structures = {
      {1, 300, 20},
      {6, 200, 20},
      {12, 0, 12},
      {13, 12, 12},
      {15, 400, 4},
      {31, 500, 500},
      {33, 100, 21}
    };
    for (int[] structure : structures) {
      main.putInt(154 + 8 * structure[0], structure[1])
          .putInt(158 + 8 * structure[0], structure[2]);
    }
    try (POIFSFileSystem files = new POIFSFileSystem()) {
      files.createDocument(new ByteArrayInputStream(main.array()), "WordDocument");
      files.createDocument(new ByteArrayInputStream(table.array()), "0Table");
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      files.writeFilesystem(bytes);
      return bytes.toByteArray();
    }
  }
}
