package io.kodama.platform.html;

/** Converts plain text to Markdown in the way that {@link HtmlToMarkdown} converts text nodes. */
public final class PlainTextLine {

  private PlainTextLine() {}

  /**
   * Returns Markdown that displays a line with its indentation. Only its URLs become links.
   *
   * @param line without a line break
   */
  public static String toMarkdown(String line) {
    return MarkdownLine.literal(line);
  }
}
