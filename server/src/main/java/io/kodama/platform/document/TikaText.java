package io.kodama.platform.document;

import io.kodama.platform.media.ContentType;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import javax.xml.parsers.SAXParser;
import org.apache.poi.openxml4j.opc.OPCComplianceFlags;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.poifs.filesystem.DirectoryNode;
import org.apache.poi.poifs.filesystem.FileMagic;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.tika.extractor.EmbeddedDocumentExtractor;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.metadata.TikaCoreProperties;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.parser.Parser;
import org.apache.tika.parser.mail.RFC822Parser;
import org.apache.tika.parser.microsoft.EMFParser;
import org.apache.tika.parser.microsoft.OfficeParser;
import org.apache.tika.parser.microsoft.OldExcelParser;
import org.apache.tika.parser.microsoft.WMFParser;
import org.apache.tika.parser.microsoft.ooxml.OOXMLParser;
import org.apache.tika.parser.microsoft.ooxml.OPCPackageWrapper;
import org.apache.tika.parser.microsoft.rtf.RTFParser;
import org.apache.tika.parser.odf.OpenDocumentContentParser;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;

/** Extracts the text of an Office document or an email, and of the files and drawings in it. */
record TikaText(PassageWriter out, CellFormats formats, AtomicLong bytesLeft)
    implements EmbeddedDocumentExtractor {

  private static final int MAX_DEPTH = 3;
  private static final long MAX_TOTAL_BYTES = 128L << 20;
  private static final long MAX_DRAWING_BYTES = 4L << 20;
  private static final int FILE_COST_BYTES = 1 << 20;
  private static final int RTF_EDIT_BYTES = 8 << 20;

  /** Starts an EQ field, in which Word stores furigana. */
  private static final String RTF_EQUATION =
      "\\\\\\*\\\\fldinst(?=(?:\\\\[a-z]++-?\\d*+|[{}\\s]){0,200}+EQ\\b)";

  static void extract(Path file, PassageWriter out) throws Exception {
    try (TikaInputStream in = TikaInputStream.get(file)) {
      new TikaText(out, new CellFormats(), new AtomicLong(MAX_TOTAL_BYTES)).parse(in);
    }
  }

  /** Names each parser, because Tika's automatic selection includes some that start programs. */
  private void parse(TikaInputStream in) throws Exception {
    switch (FileMagic.valueOf(in.getFile())) {
      case OOXML -> parseArchive(in);
      case OLE2 -> parseOle(new POIFSFileSystem(in.getFileChannel(), true).getRoot(), in);
      case RTF -> run(new RTFParser(), OfficeArchive.edit(in, RTF_EDIT_BYTES, TikaText::revealRtf));
      case BIFF2, BIFF3, BIFF4 -> run(new OldExcelParser(), in);
      default -> run(new RFC822Parser(), in);
    }
  }

  /** Makes furigana and footnotes ordinary text, which Tika would otherwise drop. */
  private static String revealRtf(String rtf) {
    return rtf.replaceAll(RTF_EQUATION, "\\\\noproof")
        .replaceAll("(\\\\\\*)?\\\\footnote\\b", "\\\\par");
  }

  private void parseOle(DirectoryNode root, TikaInputStream in) throws Exception {
    if (root.hasEntry("Workbook")) {
      XlsText.extract(root, formats, out);
    } else {
      run(new OfficeParser(), in);
    }
  }

  private void parseArchive(TikaInputStream in) throws Exception {
    try (OfficeArchive archive = new OfficeArchive(in.getPath(), bytesLeft)) {
      formats.isDate1904 = archive.head("xl/workbook.xml").matches("(?s).*date1904=.(1|true).*");
      if (archive.getEntry("[Content_Types].xml") != null) {
        Parser parser = new OOXMLParser(); // raises POI's limit on the number of entries
        OPCPackage parts = OPCPackage.open(archive, OPCComplianceFlags.disableAll());
        in.setOpenContainer(new OPCPackageWrapper(parts));
        run(parser, in);
      } else {
        for (var part : archive.openDocumentParts()) {
          run(new OpenDocumentContentParser(), archive.getInputStream(part));
        }
      }
    }
  }

  private void run(Parser parser, InputStream content) throws Exception {
    ParseContext context = new ParseContext();
    context.set(SAXParser.class, OfficeXmlFilter.newParser(out, formats));
    context.set(EmbeddedDocumentExtractor.class, this);
    XhtmlText text = new XhtmlText(out);
    try (TikaInputStream in = TikaInputStream.get(content)) {
      parser.parse(in, text, text.metadata, context);
    } finally {
      text.flush("\n");
    }
  }

  @Override
  public boolean shouldParseEmbedded(Metadata part, ParseContext context) {
    return out.depth < MAX_DEPTH
        && bytesLeft.get() > 0
        && !"THUMBNAIL".equals(part.get(TikaCoreProperties.EMBEDDED_RESOURCE_TYPE))
        && !String.valueOf(part.get("Content-Type")).matches("(audio|video|image)/.*(?<![ew]mf)");
  }

  @Override
  public void parseEmbedded(
      TikaInputStream in, ContentHandler parent, Metadata part, ParseContext context, boolean html)
      throws SAXException {
    parent.characters(new char[] {'\n'}, 0, 1); // makes Tika send the headers of an email first
    String type = Objects.toString(part.get("Content-Type"), "");
    String charset = Objects.toString(part.get("Content-Encoding"), "");
    String name = Objects.toString(part.get(TikaCoreProperties.RESOURCE_NAME_KEY), "");
    TikaText nested = new TikaText(out, new CellFormats(), bytesLeft);
    out.depth++;
    try (var copy = TikaInputStream.get(OfficeArchive.limit(in, bytesLeft, FILE_COST_BYTES))) {
      byte[] head = new byte[DocumentFormat.HEAD_BYTES];
      DocumentFormat format = DocumentFormat.detect(head, type, name, copy.peek(head)).orElse(null);
      String image = ContentType.of(head, name);
      if (in.getOpenContainer() instanceof DirectoryNode root) {
        nested.parseOle(root, in);
      } else if (image.matches("image/[ew]mf") && copy.getFile().length() < MAX_DRAWING_BYTES) {
        nested.run(image.equals("image/emf") ? new EMFParser() : new WMFParser(), copy);
      } else if (format == DocumentFormat.OFFICE || format == DocumentFormat.EMAIL) {
        nested.parse(copy);
      } else if (format != null) {
        format.write(copy.getPath(), charset.replace("us-ascii", ""), out);
      }
    } catch (Exception e) {
      // The rest of the document may be intact.
    }
    out.depth--;
    out.append("\n");
  }
}
