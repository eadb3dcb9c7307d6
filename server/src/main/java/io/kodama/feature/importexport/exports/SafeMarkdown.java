package io.kodama.feature.importexport.exports;

import static io.kodama.feature.importexport.exports.InlineHtml.escaped;

import io.kodama.model.summary.BlockLine;
import io.kodama.model.summary.SyntaxScanner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/**
 * Renders untrusted message text as HTML. It formats only what {@link SyntaxScanner} recognizes,
 * and escapes everything else. The output is linear in the input, and nothing recurses.
 */
final class SafeMarkdown {

  /** The maximum nesting of lists. Deeper items are siblings. */
  static final int MAX_DEPTH = 16;

  /** The rules that the output needs. Numbered items contain their typed numbers. */
  static final String STYLE =
      """
      .text :is(p, li, th, td) { white-space: pre-wrap; overflow-wrap: anywhere; unicode-bidi: plaintext }
      .text :is(a, code) { unicode-bidi: plaintext } .text pre { direction: ltr }
      .text :is(ul, ol) { margin: .2rem 0; padding-inline-start: 1.2rem; list-style: none } .text ul { list-style: "- " }
      table { border-collapse: collapse } th, td { padding: .1rem .6rem; border: 1px solid #8886 }
      """;

  private record OpenList(int indent, String tag) {}

  private final String source;
  private final boolean hasHeadings;
  private final SyntaxScanner syntax;
  private final StringBuilder html = new StringBuilder();
  private final InlineHtml inline;
  private final List<OpenList> lists = new ArrayList<>();

  /** The tags of the open blocks, outermost first. */
  private final List<String> open = new ArrayList<>();

  private List<String> alignments = List.of();
  private int quoteDepth;
  private int blankLines;

  private SafeMarkdown(String source, List<InlineHtml.Name> mentions, boolean hasHeadings) {
    this.hasHeadings = hasHeadings;
    this.source = source;
    this.syntax = SyntaxScanner.of(source);
    this.inline = new InlineHtml(source, syntax, mentions, html);
  }

  static String render(String text, List<InlineHtml.Name> mentions) {
    return render(text, mentions, false);
  }

  /**
   * @param hasHeadings true for a note
   */
  static String render(String text, List<InlineHtml.Name> mentions, boolean hasHeadings) {
    return "<div class=\"text\" dir=\"auto\">"
        + new SafeMarkdown(text, mentions, hasHeadings).writeLines()
        + "</div>\n";
  }

  private String writeLines() {
    for (BlockLine line : syntax.lines()) {
      if (line.depth() != quoteDepth || !continuesList(line)) {
        lists.clear();
      }
      quoteDepth = line.depth();
      switch (line.kind()) {
        case TEXT -> writeText(line);
        case CODE -> {
          enter(path("pre", "code"));
          html.append(escaped(inline.shown(line.start(), line.to()))).append('\n');
        }
        case LIST_ITEM -> writeItem(line);
        case TABLE_HEADER -> {
          alignments = List.of();
          writeRow(line, "th");
        }
        case TABLE_DELIMITER -> alignments = alignmentsOf(line);
        case TABLE_ROW -> writeRow(line, "td");
      }
    }
    enter(List.of());
    return html.toString();
  }

  private boolean continuesList(BlockLine line) {
    return line.kind() == BlockLine.Kind.LIST_ITEM
        || (line.kind() == BlockLine.Kind.TEXT && source.startsWith("  ", line.start()));
  }

  private void writeText(BlockLine line) {
    MatchResult heading = hasHeadings ? syntax.findHeadingMarker(line).orElse(null) : null;
    if (heading != null) {
      // The page and the message have the first two levels.
      enter(List.of());
      enter(List.of("h" + (2 + heading.end(1) - heading.start(1))));
      inline.write(heading.end(), line.to());
      blankLines = 0;
      return;
    }
    List<String> path = lists.isEmpty() ? path("p") : path();
    if (inline.shown(line.start(), line.to()).isBlank()) {
      blankLines++;
      enter(open.equals(path) ? path : path());
      return;
    }
    if (open.equals(path)) {
      html.repeat("<br>", 1 + blankLines);
    }
    blankLines = 0;
    enter(path);
    inline.write(lists.isEmpty() ? line.start() : skipBlanks(line.start()), line.to());
  }

  private void writeItem(BlockLine line) {
    int marker = skipBlanks(line.start());
    int indent = marker - line.start();
    while (!lists.isEmpty() && (lists.getLast().indent() >= indent || lists.size() == MAX_DEPTH)) {
      lists.removeLast();
    }
    boolean isBullet = "-*".indexOf(syntax.shownAt(marker)) >= 0;
    lists.add(new OpenList(indent, isBullet ? "ul" : "ol"));
    List<String> path = path();
    enter(path.subList(0, path.size() - 1));
    enter(path);
    blankLines = 0;
    inline.write(isBullet ? skipBlanks(marker + 1) : marker, line.to());
  }

  private void writeRow(BlockLine line, String tag) {
    enter(path("table", "tr"));
    int from = skipBlanks(line.start());
    from += syntax.isCellSeparator(from) ? 1 : 0;
    for (int column = 0; from < line.to() && skipBlanks(from) < line.to(); column++) {
      int start = skipBlanks(from);
      int end = start;
      while (end < line.to() && !syntax.isCellSeparator(end)) {
        end++;
      }
      html.append('<').append(tag);
      html.append(column < alignments.size() ? alignments.get(column) : "").append('>');
      inline.write(start, start + source.substring(start, end).stripTrailing().length());
      inline.closeAll();
      html.append("</").append(tag).append('>');
      from = end + 1;
    }
    enter(path("table"));
  }

  /** Returns the attribute of each column. */
  private List<String> alignmentsOf(BlockLine delimiter) {
    return Stream.of(source.substring(delimiter.start(), delimiter.to()).split("\\|"))
        .map(String::strip)
        .filter(cell -> !cell.isEmpty())
        .map(
            cell ->
                cell.endsWith(":")
                    ? " align=\"%s\"".formatted(cell.startsWith(":") ? "center" : "right")
                    : "")
        .toList();
  }

  private int skipBlanks(int from) {
    int at = from;
    while (at < source.length()
        && (" \t".indexOf(source.charAt(at)) >= 0 || source.startsWith("\r\n", at))) {
      at++;
    }
    return at;
  }

  /** Returns the tags of the current quotes and lists, followed by these. */
  private List<String> path(String... inner) {
    List<String> path = new ArrayList<>(Collections.nCopies(quoteDepth, "blockquote"));
    lists.forEach(list -> Collections.addAll(path, list.tag(), "li"));
    Collections.addAll(path, inner);
    return path;
  }

  /** Closes and opens blocks until exactly these are open. */
  private void enter(List<String> path) {
    if (open.equals(path)) {
      return;
    }
    inline.closeAll();
    while (open.size() > path.size() || !open.equals(path.subList(0, open.size()))) {
      html.append("</").append(open.removeLast()).append('>');
    }
    for (String tag : path.subList(open.size(), path.size())) {
      open.add(tag);
      html.append('<').append(tag).append('>');
    }
  }

  static String preformatted(String text) {
    return "<pre>\n" + escaped(text) + "</pre>\n";
  }
}
