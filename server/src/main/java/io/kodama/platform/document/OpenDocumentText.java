package io.kodama.platform.document;

import java.util.Set;
import javax.xml.stream.XMLStreamReader;

/** Extracts the text of ODT, ODS and ODP files. */
final class OpenDocumentText implements XmlArchive.Handler {

  static final String CONTENT = "content.xml";

  /** Phonetic guides, deleted text, footnote numbers, the metadata of comments, and images. */
  private static final Set<String> SKIPPED =
      Set.of(
          "ruby-text",
          "tracked-changes",
          "note-citation",
          "page-number",
          "creator",
          "creator-initials",
          "binary-data");

  private final PassageWriter out;
  private int paragraphDepth;
  private int slide;
  private boolean isSpreadsheet;

  private OpenDocumentText(PassageWriter out) {
    this.out = out;
  }

  static void extract(XmlArchive archive, PassageWriter out) {
    OpenDocumentText content = new OpenDocumentText(out);
    archive.read(CONTENT, SKIPPED, content);
    // Headers and footers. Those of sheets and slides are mostly placeholders.
    if (!content.isSpreadsheet && content.slide == 0) {
      archive.read("styles.xml", SKIPPED, new OpenDocumentText(out));
    }
  }

  @Override
  public void start(String name, XMLStreamReader element) {
    switch (name) {
      case "p", "h" -> {
        paragraphDepth++;
        out.endLine();
      }
      case "line-break", "annotation", "title", "desc" -> out.endLine();
      case "s", "tab" -> out.endWord();
      case "spreadsheet" -> isSpreadsheet = true;
      case "page" -> out.startPage(++slide);
      case "table" -> {
        out.endLine();
        out.append(isSpreadsheet ? XmlArchive.attribute(element, "name") : "");
      }
      default -> {}
    }
  }

  @Override
  public void end(String name) {
    if (name.equals("p") || name.equals("h")) {
      paragraphDepth--;
      out.endLine();
    }
  }

  @Override
  public void text(String text) {
    if (paragraphDepth > 0) {
      out.append(text);
    }
  }
}
