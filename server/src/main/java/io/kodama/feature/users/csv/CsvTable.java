package io.kodama.feature.users.csv;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** The non-empty rows of a CSV file. */
record CsvTable(List<Row> rows) {

  /**
   * The supported delimiters: a comma, or the alternatives that Excel uses where the comma is the
   * decimal separator.
   */
  static final List<Character> SEPARATORS = List.of(',', ';', '\t');

  /** Columns beyond these are ignored. */
  private static final int MAX_COLUMNS = 1_000;

  /** In code points, longer than any name or address. It bounds the cost of normalizing a cell. */
  private static final int MAX_CELL_LENGTH = 300;

  private static final Pattern WHITE_SPACE = Pattern.compile("[\\s\\p{Z}]+");

  /**
   * @param line the 1-based line in the file at which the row starts
   */
  record Row(long line, List<String> cells) {

    String cell(int column) {
      return column >= 0 && column < cells.size() ? cells.get(column) : "";
    }
  }

  /**
   * Reads a table leniently. Text may follow a closing quote. A quote that is never closed would
   * swallow the remaining rows, so from its row on, quotes are dropped instead.
   *
   * @param maxRows the number of rows after which reading stops
   */
  static CsvTable read(String text, char separator, int maxRows) {
    CSVFormat format =
        CSVFormat.DEFAULT
            .builder()
            .setDelimiter(separator)
            .setIgnoreEmptyLines(false)
            .setIgnoreSurroundingSpaces(true)
            .setTrailingData(true)
            .get();
    List<Row> rows = new ArrayList<>();
    long unclosed = addRows(text, format, 1, maxRows, rows);
    if (unclosed > 0) {
      addRows(text.replace("\"", ""), format, unclosed, maxRows, rows);
    }
    return new CsvTable(rows);
  }

  /** Returns the line of the row with an unclosed quote, or 0. */
  private static long addRows(
      String text, CSVFormat format, long firstLine, int maxRows, List<Row> rows) {
    long line = 1;
    try (CSVParser parser = CSVParser.parse(new StringReader(text), format)) {
      for (CSVRecord row : parser) {
        List<String> cells = new ArrayList<>();
        boolean isEmpty = true;
        for (int i = 0; i < Math.min(row.size(), MAX_COLUMNS); i++) {
          cells.add(normalizeCell(row.get(i)));
          isEmpty &= cells.getLast().isEmpty();
        }
        if (line >= firstLine && !isEmpty) {
          rows.add(new Row(line, cells));
        }
        line = parser.getCurrentLineNumber() + 1;
        if (rows.size() > maxRows) {
          break;
        }
      }
      return 0;
    } catch (IOException | UncheckedIOException e) {
      return line;
    }
  }

  /** Replaces each run of white space, including line breaks, with one space. */
  private static String normalizeCell(String cell) {
    String text = cell.isEmpty() ? cell : WHITE_SPACE.matcher(cell).replaceAll(" ").strip();
    return text.length() <= 2 * MAX_CELL_LENGTH
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_CELL_LENGTH));
  }
}
