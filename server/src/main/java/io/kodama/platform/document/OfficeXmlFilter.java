package io.kodama.platform.document;

import static org.apache.commons.lang3.math.NumberUtils.toInt;

import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.parsers.SAXParser;
import org.apache.tika.exception.TikaException;
import org.apache.tika.utils.XMLReaderUtils;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.XMLFilterImpl;

/** Changes an XML part on its way to Tika, so that its text is the displayed text. */
final class OfficeXmlFilter extends XMLFilterImpl {

  /** Deleted text, footnote numbers, images, and the styles that cells do not refer to. */
  private static final Set<String> SKIPPED =
      Set.of("tracked-changes", "note-citation", "binary-data", "cellStyleXfs", "dxfs");

  private static final Set<String> FURIGANA = Set.of("rt", "rPh", "ruby-text");
  private static final Pattern CONTROL_ESCAPE = Pattern.compile("_x00[01][0-9A-F]_");

  private final PassageWriter out;
  private final CellFormats formats;
  private final StringBuilder value = new StringBuilder();
  private int skippedDepth;
  private int cellStyle;
  private boolean isNumberCell;
  private boolean isSpreadsheet;
  private boolean isInReading;
  private boolean isRaised;

  private OfficeXmlFilter(PassageWriter out, CellFormats formats) {
    this.out = out;
    this.formats = formats;
  }

  /** Returns a parser for Tika, which only calls {@code parse}. */
  @SuppressWarnings("deprecation")
  static SAXParser newParser(PassageWriter out, CellFormats formats) {
    return new SAXParser() {
      @Override
      public XMLFilterImpl getXMLReader() {
        return new OfficeXmlFilter(out, formats);
      }

      @Override
      public org.xml.sax.Parser getParser() {
        throw new UnsupportedOperationException();
      }

      @Override
      public boolean isNamespaceAware() {
        return true;
      }

      @Override
      public boolean isValidating() {
        return false;
      }

      @Override
      public void setProperty(String name, Object value) {}

      @Override
      public Object getProperty(String name) {
        throw new UnsupportedOperationException();
      }
    };
  }

  @Override
  public void parse(InputSource input) throws SAXException, IOException {
    try {
      setParent(XMLReaderUtils.getXMLReader());
      setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      setProperty("jdk.xml.maxElementDepth", 1_000);
      // Without a DTD, these would only limit the number of references such as &amp;.
      setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
      setProperty("jdk.xml.totalEntitySizeLimit", 0);
      super.parse(input);
    } catch (SAXParseException | TikaException e) {
      // The part is damaged or has reached its limit. Tika would discard what it has read.
    }
  }

  @Override
  public void startElement(String uri, String name, String tag, Attributes atts)
      throws SAXException {
    if (skippedDepth > 0 || SKIPPED.contains(name) || "slidenum".equals(atts.getValue("type"))) {
      skippedDepth++;
      return;
    }
    flush("");
    switch (name) {
      case "page", "sld" -> out.nextPage();
      case "spreadsheet" -> isSpreadsheet = true;
      case "table" -> out.appendLine(isSpreadsheet ? atts.getValue(uri, "name") : "");
      case "textpath" -> out.append(PassageWriter.annotation(atts.getValue("string")));
      case "txbxContent", "ptab" -> super.startElement(uri, "br", "br", atts);
      case "vertAlign" -> isRaised = "superscript".equals(atts.getValue(uri, "val"));
      case "numFmt" ->
          formats.define(toInt(atts.getValue("numFmtId"), -1), atts.getValue("formatCode"));
      case "xf" -> formats.styles.add(toInt(atts.getValue("numFmtId")));
      case "c" -> {
        isNumberCell = atts.getIndex("t") < 0 || Set.of("n", "d").contains(atts.getValue("t"));
        cellStyle = toInt(atts.getValue("s"));
      }
      default -> isInReading |= FURIGANA.contains(name);
    }
    // Without these, Tika neither drops a reading nor formats a number again.
    if (!name.equals("rt") && !name.equals("rPh") && !name.equals("cellXfs")) {
      super.startElement(uri, name, tag, atts);
    }
  }

  @Override
  public void characters(char[] text, int start, int length) throws SAXException {
    value.append(text, start, skippedDepth == 0 ? length : 0);
    if (value.length() > DocumentText.MAX_CHARS) {
      flush("");
    }
  }

  @Override
  public void endElement(String uri, String name, String tag) throws SAXException {
    if (skippedDepth > 0) {
      skippedDepth--;
      return;
    }
    flush(name);
    isNumberCell &= !name.equals("c");
    isInReading &= !FURIGANA.contains(name);
    super.endElement(uri, name, tag);
  }

  /** Sends the collected text, which is the content of the element if that has just ended. */
  private void flush(String element) throws SAXException {
    String text = CONTROL_ESCAPE.matcher(value).replaceAll(" ");
    value.setLength(0);
    if (isInReading) {
      text = PassageWriter.annotation(text);
    } else if (isRaised && element.equals("t")) {
      text = PassageWriter.SUPERSCRIPT + text;
      isRaised = false;
    } else if (isNumberCell && element.equals("v")) {
      text = formats.format(text, cellStyle);
    } else if (element.endsWith("Header") || element.endsWith("Footer")) {
      text = "&C" + CellFormats.formatHeader(text);
    }
    super.characters(text.toCharArray(), 0, text.length());
  }
}
