package io.kodama.platform.document;

import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLStreamReader;

/**
 * The string table of an XLSX file. Its memory is bounded by {@link XmlArchive#MAX_ENTRY_BYTES}.
 */
final class SharedStrings implements XmlArchive.Handler {

  private static final int MAX_STRINGS = 1_000_000;

  private final StringBuilder chars = new StringBuilder();
  private final List<Integer> starts = new ArrayList<>();
  private boolean isInText;

  /** Returns an empty string for an invalid index. */
  String get(String index) {
    try {
      int i = Integer.parseInt(index.strip());
      return i < 0 || i >= Math.min(starts.size(), MAX_STRINGS)
          ? ""
          : chars.substring(
              starts.get(i), i + 1 < starts.size() ? starts.get(i + 1) : chars.length());
    } catch (NumberFormatException e) {
      return "";
    }
  }

  @Override
  public void start(String name, XMLStreamReader element) {
    isInText = name.equals("t");
    if (name.equals("si") && starts.size() <= MAX_STRINGS) {
      starts.add(chars.length());
    }
  }

  @Override
  public void end(String name) {
    isInText = false;
  }

  @Override
  public void text(String text) {
    if (isInText) {
      chars.append(text);
    }
  }
}
