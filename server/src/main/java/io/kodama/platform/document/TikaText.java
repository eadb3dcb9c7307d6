package io.kodama.platform.document;

import static io.kodama.platform.document.OfficeArchive.edit;
import static org.apache.tika.metadata.HttpHeaders.CONTENT_ENCODING;
import static org.apache.tika.metadata.HttpHeaders.CONTENT_TYPE;
import static org.apache.tika.metadata.TikaCoreProperties.RESOURCE_NAME_KEY;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import javax.xml.parsers.SAXParser;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.poifs.filesystem.DirectoryNode;
import org.apache.poi.poifs.filesystem.FileMagic;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.tika.exception.TikaException;
import org.apache.tika.extractor.EmbeddedDocumentExtractor;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.metadata.Property;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.parser.Parser;
import org.apache.tika.parser.mail.RFC822Parser;
import org.apache.tika.parser.microsoft.OfficeParser;
import org.apache.tika.parser.microsoft.ooxml.OOXMLParser;
import org.apache.tika.parser.microsoft.ooxml.OPCPackageWrapper;
import org.apache.tika.parser.microsoft.rtf.RTFParser;
import org.apache.tika.parser.odf.OpenDocumentContentParser;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;

/**
 * Extracts the text of an Office document or an email, and of the files in it. It names each of
 * Tika's parsers, because some of the others start programs.
 */
record TikaText(PassageWriter out, CellFormats formats, AtomicLong bytesLeft, int depth)
    implements EmbeddedDocumentExtractor {

  private static final int MAX_DEPTH = 3;
  private static final long MAX_TOTAL_BYTES = 128L << 20;

  /** Word stores furigana as an EQ field, whose text Tika drops with this RTF destination. */
  private static final String RTF_EQUATION =
      "\\\\\\*\\\\fldinst(?=(?:\\\\[a-z]++-?\\d*+|[{}\\s]){0,200}+EQ\\b)";

  static void extract(Path file, PassageWriter out) throws IOException {
    try (TikaInputStream in = TikaInputStream.get(file)) {
      new TikaText(out, new CellFormats(), new AtomicLong(MAX_TOTAL_BYTES), 0).parse(in);
    }
  }

  private void parse(TikaInputStream in) throws IOException {
    switch (FileMagic.valueOf(in.getFile())) {
      case OOXML -> parseArchive(in);
      case OLE2 -> {
        try (POIFSFileSystem files = new POIFSFileSystem(in.getFile(), true)) {
          parseOle(files.getRoot(), in);
        }
      }
      case RTF -> run(new RTFParser(), edit(in, 8 << 20, rtf -> rtf.replaceAll(RTF_EQUATION, "")));
      default -> run(new RFC822Parser(), in);
    }
  }

  private void parseOle(DirectoryNode root, TikaInputStream in) throws IOException {
    if (root.hasEntry("Workbook")) {
      XlsText.extract(root, formats, out);
    } else {
      run(new OfficeParser(), in);
    }
  }

  private void parseArchive(TikaInputStream in) throws IOException {
    try (OfficeArchive archive = new OfficeArchive(in.getPath(), bytesLeft)) {
      formats.isDate1904 = archive.head("xl/workbook.xml").matches("(?s).*date1904=.(1|true).*");
      if (archive.getEntry("[Content_Types].xml") != null) {
        Parser parser = new OOXMLParser(); // raises POI's limit on the number of entries
        in.setOpenContainer(new OPCPackageWrapper(OPCPackage.open(archive)));
        run(parser, in);
      } else {
        for (var part : archive.openDocumentParts()) {
          run(new OpenDocumentContentParser(), archive.getInputStream(part));
        }
      }
    } catch (InvalidFormatException e) {
      throw new IOException(e);
    }
  }

  private void run(Parser parser, InputStream content) throws IOException {
    ParseContext context = new ParseContext();
    context.set(SAXParser.class, OfficeXmlFilter.newParser(out, formats));
    context.set(EmbeddedDocumentExtractor.class, this);
    Metadata metadata = new Metadata();
    XhtmlText text = new XhtmlText(out, metadata);
    try (TikaInputStream in = TikaInputStream.get(content)) {
      parser.parse(in, text, metadata, context);
    } catch (SAXException | TikaException e) {
      throw new IOException(e);
    } finally {
      text.endDocument();
    }
  }

  @Override
  public boolean shouldParseEmbedded(Metadata metadata, ParseContext context) {
    boolean isMedia = value(metadata, CONTENT_TYPE).matches("(audio|video|image)/.*");
    return depth < MAX_DEPTH && bytesLeft.get() > 0 && !isMedia;
  }

  @Override
  public void parseEmbedded(
      TikaInputStream in, ContentHandler parent, Metadata part, ParseContext context, boolean html)
      throws SAXException {
    parent.characters(new char[] {'\n'}, 0, 1); // makes Tika send the headers of an email first
    // With its own writer, the file's pages do not count as pages of the document.
    PassageWriter inner = new PassageWriter((_, passage) -> out.appendLine(passage));
    TikaText nested = new TikaText(inner, new CellFormats(), bytesLeft, depth + 1);
    try (TikaInputStream copy = TikaInputStream.get(OfficeArchive.limit(in, bytesLeft, 1 << 20))) {
      byte[] head = new byte[DocumentFormat.HEAD_BYTES];
      int size = copy.peek(head);
      String name = value(part, RESOURCE_NAME_KEY);
      var format = DocumentFormat.detect(head, value(part, CONTENT_TYPE), name, size).orElse(null);
      if (in.getOpenContainer() instanceof DirectoryNode root) {
        nested.parseOle(root, in);
      } else if (format == DocumentFormat.OFFICE || format == DocumentFormat.EMAIL) {
        nested.parse(copy);
      } else if (format != null) {
        format.write(copy.getPath(), value(part, CONTENT_ENCODING).replace("us-ascii", ""), inner);
      }
    } catch (IOException | RuntimeException e) {
      // The rest of the document may be intact.
    }
    inner.finish();
  }

  private static String value(Metadata metadata, Property name) {
    return Objects.toString(metadata.get(name), "");
  }
}
