package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Converts a table block. The first row is the header. */
record TableConverter(JsonNode table, ElementConverter elements) {

  private record Row(List<Fragment> cells, Fragment buttons) {}

  Fragment convert() {
    List<Row> rows = table.path("rows").valueStream().map(this::row).toList();
    int columns = rows.stream().mapToInt(row -> row.cells.size()).max().orElse(0);
    if (columns == 0) {
      return Fragment.EMPTY;
    }
    String markdown = markdown(rows, columns);
    if (rows.stream().anyMatch(row -> !row.buttons.nodes().isEmpty())) {
      return Fragment.join("", rows.stream().map(this::lineWithButtons)).withMarkdown(markdown);
    }
    ObjectNode node = Fragment.node("table");
    for (Row row : rows) {
      node.withArrayProperty("rows")
          .addArray()
          .addAll(row.cells.stream().map(TextConverter::required).toList());
    }
    return new Fragment(markdown, node);
  }

  private Row row(JsonNode cells) {
    return new Row(
        cells.valueStream().map(this::cell).toList(),
        Fragment.join(
            "",
            cells
                .valueStream()
                .filter(cell -> cell.has("element"))
                .map(cell -> elements.convert(cell.path("element"), table))));
  }

  private Fragment cell(JsonNode cell) {
    TextConverter texts = elements.texts;
    if (!cell.path("type").asText().equals("action_cell")) {
      return texts.convert(cell);
    }
    String link = texts.link(cell.path("element"));
    return link.isEmpty() ? texts.convert(cell.path("fallback")) : texts.formatted(link);
  }

  /** The cells of Kodama's tables hold only text. */
  private Fragment lineWithButtons(Row row) {
    return Fragment.join(
        "",
        elements.texts.paragraph(Fragment.join(" · ", row.cells.stream()).markdown()),
        row.buttons.group("actions", "elements"));
  }

  /** Only the header is padded, because Markdown pads the other rows. */
  private static String markdown(List<Row> rows, int columns) {
    StringBuilder text = new StringBuilder();
    for (Row row : rows) {
      boolean isHeader = text.isEmpty();
      text.append(isHeader ? "|" : "\n|");
      for (Fragment cell : row.cells) {
        text.append(' ')
            .append(cell.markdown().strip().replace("|", "\\|").replace('\n', ' '))
            .append(" |");
      }
      if (isHeader) {
        text.repeat("  |", columns - row.cells.size()).append("\n|").repeat(" --- |", columns);
      }
    }
    return text.toString();
  }
}
