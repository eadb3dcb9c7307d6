package io.kodama.model.summary;

/**
 * Formatted text within a line or paragraph. Offsets are in UTF-16 code units.
 *
 * @param from the start of the opening delimiter
 * @param start the start of the content
 * @param end the end of the content, exclusive
 * @param to the end of the closing delimiter, exclusive
 */
public record InlineElement(Kind kind, int from, int start, int end, int to) {

  /** The format of the content. */
  public enum Kind {
    BOLD,
    ITALIC,
    STRIKETHROUGH,
    CODE,
    LINK
  }

  /** Returns the URL of a link. Its scheme is http, https, mailto or tel. */
  public String urlIn(String source) {
    return end == to ? source.substring(from, to) : source.substring(end + "](".length(), to - 1);
  }

  InlineElement movedBy(int offset) {
    return new InlineElement(kind, from + offset, start + offset, end + offset, to + offset);
  }
}
