package io.kodama.model.summary;

/**
 * A line and the block that it belongs to. Offsets are in UTF-16 code units.
 *
 * @param depth the number of block quotes around it
 * @param start the offset after the quote markers
 * @param to the offset of its end
 */
public record BlockLine(Kind kind, int depth, int start, int to) {

  /** The role of a line. A code fence is a text line without visible characters. */
  public enum Kind {
    TEXT,
    CODE,
    LIST_ITEM,
    TABLE_HEADER,
    TABLE_DELIMITER,
    TABLE_ROW
  }

  BlockLine as(Kind other) {
    return new BlockLine(other, depth, start, to);
  }
}
