package io.kodama.platform.document;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamReader;

/** Writes the cells, headers and footers of an XLSX worksheet, with one line per row. */
final class WorksheetText implements XmlArchive.Handler {

  /** Excel stores 1.1 as 1.1000000000000001, and displays 15 digits. */
  private static final Pattern LONG_DECIMAL = Pattern.compile("-?\\d{1,20}\\.\\d{10,25}");

  private static final MathContext DISPLAYED_DIGITS = new MathContext(15);

  /** An escaped control character, such as a carriage return. */
  private static final Pattern ESCAPE = Pattern.compile("_x00[01][0-9A-F]_");

  /** The font, color, size, position or a field of a header. */
  private static final Pattern HEADER_CODE =
      Pattern.compile("&(?:\"[^\"&]*+\"|K[0-9A-F+-]{6}|\\d++|[A-Z])");

  private final SharedStrings strings;
  private final PassageWriter out;
  private final StringBuilder value = new StringBuilder();
  private String cellType = "";
  private boolean isInValue;

  WorksheetText(SharedStrings strings, PassageWriter out) {
    this.strings = strings;
    this.out = out;
  }

  @Override
  public void start(String name, XMLStreamReader element) {
    isInValue = name.equals("v") || name.equals("t") || isHeader(name);
    if (name.equals("c")) {
      cellType = XmlArchive.attribute(element, "t");
    }
  }

  @Override
  public void text(String text) {
    if (isInValue && value.length() < DocumentText.MAX_CHARS) {
      value.append(text);
    }
  }

  @Override
  public void end(String name) {
    isInValue = false;
    if (name.equals("c")) {
      out.append(ESCAPE.matcher(format(takeValue())).replaceAll(" "));
      out.endWord();
    } else if (isHeader(name)) {
      out.append(HEADER_CODE.matcher(takeValue()).replaceAll(" "));
      out.endLine();
    } else if (name.equals("row")) {
      out.endLine();
    }
  }

  private static boolean isHeader(String name) {
    return name.endsWith("Header") || name.endsWith("Footer");
  }

  private String takeValue() {
    String taken = value.toString();
    value.setLength(0);
    return taken;
  }

  private String format(String cell) {
    return switch (cellType) {
      case "s" -> strings.get(cell);
      case "b", "e" -> ""; // a Boolean or an error
      case "", "n" ->
          LONG_DECIMAL.matcher(cell).matches()
              ? new BigDecimal(cell, DISPLAYED_DIGITS).stripTrailingZeros().toPlainString()
              : cell;
      default -> cell;
    };
  }
}
