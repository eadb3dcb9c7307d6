package io.kodama.platform.document;

import static io.kodama.platform.document.XmlArchive.attribute;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.xml.stream.XMLStreamReader;

/** Extracts the text of DOCX, XLSX and PPTX files by following the relationships of their parts. */
final class OfficeOpenXmlText {

  /**
   * Phonetic guides, moved text, slide numbers, and the second copy of a text box for old programs.
   */
  private static final Set<String> SKIPPED = Set.of("rPh", "rt", "moveFrom", "fld", "Fallback");

  /** The types of the parts that belong to a document, sheet or slide. */
  private static final Set<String> SECONDARY_TYPES =
      Set.of(
          "header",
          "footer",
          "footnotes",
          "endnotes",
          "comments",
          "notesSlide",
          "drawing",
          "chart",
          "diagramData");

  /** Enough for a chart in a drawing in a sheet. */
  private static final int MAX_LINK_DEPTH = 3;

  /**
   * @param type the last segment of the relationship's type
   */
  private record Part(String type, String path) {}

  /** A sheet or slide. A slide has an empty name. */
  private record Section(String relationship, String name) {}

  private final XmlArchive archive;
  private final PassageWriter out;
  private final Set<String> visited = new HashSet<>();

  OfficeOpenXmlText(XmlArchive archive, PassageWriter out) {
    this.archive = archive;
    this.out = out;
  }

  void extract() {
    String main = find(relationships(""), "officeDocument").orElse("word/document.xml");
    Map<String, Part> parts = relationships(main);
    if (find(parts, "worksheet").isPresent()) {
      writeSheets(main, parts);
    } else if (find(parts, "slide").isPresent()) {
      writeSlides(main, parts);
    } else {
      write(main, new Paragraphs(), 0);
    }
  }

  private void writeSheets(String workbook, Map<String, Part> parts) {
    SharedStrings strings = new SharedStrings();
    find(parts, "sharedStrings").ifPresent(path -> archive.read(path, SKIPPED, strings));
    for (Section sheet : sections(workbook, "sheet")) {
      out.endLine();
      out.append(sheet.name());
      Part part = parts.get(sheet.relationship());
      if (part != null) {
        write(part.path(), new WorksheetText(strings, out), 0);
      }
    }
  }

  private void writeSlides(String presentation, Map<String, Part> parts) {
    int number = 0;
    for (Section slide : sections(presentation, "sldId")) {
      out.startPage(++number);
      Part part = parts.get(slide.relationship());
      if (part != null) {
        write(part.path(), new Paragraphs(), 0);
      }
    }
  }

  private void write(String path, XmlArchive.Handler handler, int depth) {
    if (depth > MAX_LINK_DEPTH || !visited.add(path)) {
      return;
    }
    out.endLine();
    archive.read(path, SKIPPED, handler);
    for (Part part : relationships(path).values()) {
      if (SECONDARY_TYPES.contains(part.type())) {
        write(part.path(), new Paragraphs(), depth + 1);
      }
    }
  }

  /** Returns the sheets or slides in the order in which they are displayed. */
  private List<Section> sections(String path, String elementName) {
    List<Section> sections = new ArrayList<>();
    archive.read(
        path,
        Set.of("extLst"),
        (name, element) -> {
          if (name.equals(elementName) && sections.size() < XmlArchive.MAX_ENTRIES) {
            sections.add(new Section(relationshipId(element), attribute(element, "name")));
          }
        });
    return sections;
  }

  /** Returns {@code r:id}. A slide also has an {@code id} without a namespace. */
  private static String relationshipId(XMLStreamReader element) {
    for (int i = 0; i < element.getAttributeCount(); i++) {
      if (element.getAttributeLocalName(i).equals("id")
          && !element.getAttributeName(i).getNamespaceURI().isEmpty()) {
        return element.getAttributeValue(i);
      }
    }
    return "";
  }

  /** Returns the parts that a part refers to, by the ID of the relationship. */
  private Map<String, Part> relationships(String path) {
    String folder = path.substring(0, path.lastIndexOf('/') + 1);
    Map<String, Part> parts = new LinkedHashMap<>();
    archive.read(
        folder + "_rels/" + path.substring(folder.length()) + ".rels",
        Set.of(),
        (_, element) -> {
          String type = attribute(element, "Type");
          String target = resolve(folder, attribute(element, "Target"));
          if (archive.contains(target) && parts.size() < XmlArchive.MAX_ENTRIES) {
            parts.put(
                attribute(element, "Id"),
                new Part(type.substring(type.lastIndexOf('/') + 1), target));
          }
        });
    return parts;
  }

  private static String resolve(String folder, String target) {
    List<String> segments = new ArrayList<>();
    for (String segment : (target.startsWith("/") ? target : folder + target).split("/", -1)) {
      if (segment.equals("..") && !segments.isEmpty()) {
        segments.removeLast();
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.add(segment);
      }
    }
    return String.join("/", segments);
  }

  private static Optional<String> find(Map<String, Part> parts, String type) {
    return parts.values().stream()
        .filter(part -> part.type().equals(type))
        .map(Part::path)
        .findFirst();
  }

  /** Joins the runs of each paragraph, in any part other than a worksheet. */
  private final class Paragraphs implements XmlArchive.Handler {
    private boolean isInText;

    @Override
    public void start(String name, XMLStreamReader element) {
      isInText = name.equals("t") || name.equals("text");
      switch (name) {
        case "p", "br", "cr", "text" -> out.endLine();
        case "tab", "ptab" -> out.endWord();
        case "noBreakHyphen" -> out.append('-');
        default -> {}
      }
    }

    @Override
    public void end(String name) {
      isInText = false;
      if (name.equals("p")) {
        out.endLine();
      }
    }

    @Override
    public void text(String text) {
      if (isInText) {
        out.append(text);
      }
    }
  }
}
