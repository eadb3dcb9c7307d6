package io.kodama.feature.importexport.exports;

import io.kodama.model.summary.InlineElement;
import io.kodama.model.summary.SyntaxScanner;
import io.kodama.model.summary.TextDirection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes ascending ranges of one text as HTML, with emphasis, code, links and mentions. */
final class InlineHtml {

  /** The text that is shown for a mention. Offsets are in UTF-16 code units. */
  record Name(int from, int to, String text) {}

  private final String source;
  private final SyntaxScanner syntax;
  private final StringBuilder html;
  private final Map<Integer, Name> names = new HashMap<>();
  private final Deque<InlineElement> ahead;
  private final Deque<InlineElement> open = new ArrayDeque<>();
  private final boolean isBidirectional;

  InlineHtml(String source, SyntaxScanner syntax, List<Name> mentions, StringBuilder html) {
    this.source = source;
    this.syntax = syntax;
    this.html = html;
    this.ahead = new ArrayDeque<>(syntax.elements());
    this.isBidirectional =
        TextDirection.hasRightToLeft(source)
            || mentions.stream().map(Name::text).anyMatch(TextDirection::hasRightToLeft);
    if (isBidirectional) {
      TextDirection.MENTION
          .matcher(source)
          .results()
          .map(found -> new Name(found.start(), found.end(), shown(found.start(), found.end())))
          .forEach(name -> names.put(name.from(), name));
    }
    mentions.forEach(name -> names.put(name.from(), name));
  }

  /** Returns the visible characters of a range, unescaped. */
  String shown(int from, int to) {
    StringBuilder text = new StringBuilder();
    for (int at = from; at < to; at++) {
      if (isShown(at)) {
        text.append(syntax.shownAt(at));
      }
    }
    return text.toString();
  }

  /** Leaves the elements open that continue after the range. */
  void write(int from, int to) {
    for (int at = from; at < to; at++) {
      if (!isShown(at)) {
        continue;
      }
      closeUntil(at);
      openAt(at);
      Name name = names.get(at);
      if (name == null) {
        appendEscaped(html, syntax.shownAt(at));
      } else {
        // An isolated mention does not set the direction of its line.
        html.append(
            isBidirectional ? "<bdi>" + escaped(name.text()) + "</bdi>" : escaped(name.text()));
        at = Math.max(at, name.to() - 1);
      }
    }
    closeUntil(to);
  }

  void closeAll() {
    closeUntil(source.length());
  }

  private boolean isShown(int at) {
    return syntax.shownAt(at) != SyntaxScanner.HIDDEN && source.charAt(at) != '\r';
  }

  private void openAt(int at) {
    while (!ahead.isEmpty() && ahead.getFirst().start() <= at) {
      InlineElement element = ahead.removeFirst();
      if (element.end() <= at || (isLink(element) && open.stream().anyMatch(InlineHtml::isLink))) {
        continue; // A URL in the destination or label of a link.
      }
      open.push(element);
      html.append('<').append(tagOf(element));
      if (isLink(element)) {
        html.append(" rel=\"nofollow\" href=\"").append(escaped(element.urlIn(source))).append('"');
      }
      html.append('>');
    }
  }

  private void closeUntil(int at) {
    while (!open.isEmpty() && open.getFirst().end() <= at) {
      html.append("</").append(tagOf(open.pop())).append('>');
    }
  }

  private static boolean isLink(InlineElement element) {
    return element.kind() == InlineElement.Kind.LINK;
  }

  private static String tagOf(InlineElement element) {
    return switch (element.kind()) {
      case BOLD -> "strong";
      case ITALIC -> "em";
      case STRIKETHROUGH -> "del";
      case CODE -> "code";
      case LINK -> "a";
    };
  }

  static String escaped(String text) {
    StringBuilder html = new StringBuilder(text.length());
    for (int at = 0; at < text.length(); at++) {
      appendEscaped(html, text.charAt(at));
    }
    return html.toString();
  }

  private static void appendEscaped(StringBuilder html, char c) {
    switch (c) {
      case '&' -> html.append("&amp;");
      case '<' -> html.append("&lt;");
      case '>' -> html.append("&gt;");
      case '"' -> html.append("&quot;");
      default -> html.append(c);
    }
  }
}
