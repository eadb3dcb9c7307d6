package io.kodama.model;

import io.kodama.model.text.TextLine;
import io.kodama.model.text.UrlScanner;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the parts of a Markdown text that are meant literally and so contain no mention, emoji
 * shortcode or emphasis. The web app's {@code markdown/tokenize.ts} implements the same rules, and
 * {@code docs/wire/text.json} holds both to the same results. Takes linear time. Thread-safe.
 */
public final class TextSpans {

  /** The part of a URL that {@link UrlScanner} does not read: its scheme and any credentials. */
  private static final String SCHEME =
      "(?<![a-z0-9])([a-z][a-z0-9]*+://(?:[\\w.%-]*+:[\\w.~%!$&*+=-]*+@)?"
          + "|mailto:[\\w.+%-]++@|tel:\\+?(?=\\d))";

  private static final String EMAIL =
      "(?<![\\w.@+-])[a-z0-9][\\w.+-]*+(?<![.-])@[a-z0-9-]++\\.[a-z0-9.-]*[a-z0-9]";
  private static final String WITHOUT_SCHEME =
      "(?<![\\w.@+-])[a-z0-9][a-z0-9.-]*\\.[a-z]{2,}+(?::\\d++)?/[\\w./@:%?=&#~+-]*(?<![.:?~_])";
  private static final String PACKAGE =
      "(?<![a-z0-9])@[a-z0-9][\\w.-]*+/[a-z0-9][\\w./@-]*(?<![._])";

  /** Matches the start of a URL as group 1, or the whole of any other address. */
  private static final Pattern ADDRESS_START =
      Pattern.compile(
          String.join("|", SCHEME, EMAIL, WITHOUT_SCHEME, PACKAGE), Pattern.CASE_INSENSITIVE);

  /** The part of {@link #EMAIL} that most texts with a mention lack. */
  private static final Pattern INNER_AT_SIGN = Pattern.compile("[\\w+]@");

  private TextSpans() {}

  /** What a span contains. */
  public enum Kind {
    /** Inline code or a fenced code block, including its backticks. */
    CODE,
    /** A URL, an email address or a scoped package name. */
    ADDRESS
  }

  /** A part of a text, in UTF-16 code units. {@code to} is exclusive. */
  public record Span(Kind kind, int from, int to) {}

  /** Returns the code and the addresses of a text, in order. The rest is plain text. */
  public static List<Span> in(String text) {
    if (text.indexOf('`') < 0
        && text.indexOf('/') < 0
        && text.indexOf(':') < 0
        && !INNER_AT_SIGN.matcher(text).find()) {
      return List.of();
    }
    List<TextLine> lines = TextLine.split(text);
    List<Span> spans = new ArrayList<>(CodeScanner.scan(text, lines));
    BitSet code = offsets(spans);
    UrlScanner urls = new UrlScanner(text);
    Matcher start = ADDRESS_START.matcher(text);
    int line = 0;
    int at = 0;
    while (start.find(at)) {
      int from = start.start();
      at = start.end();
      if (code.get(from)) {
        continue;
      }
      while (lines.get(line).to() < from) {
        line++;
      }
      boolean isUrl = start.start(1) >= 0;
      int to = isUrl ? urls.end(from, at, lines.get(line).isTableRow()) : at;
      if (!isUrl || to > at) {
        spans.add(new Span(Kind.ADDRESS, from, to));
        at = to;
      }
    }
    spans.sort(Comparator.comparingInt(Span::from));
    return spans;
  }

  /** Returns the offsets that the spans cover. */
  static BitSet offsets(List<Span> spans) {
    BitSet covered = new BitSet();
    spans.forEach(span -> covered.set(span.from(), span.to()));
    return covered;
  }

  /** Converts each span with one function and the plain text between the spans with another. */
  public static String replace(
      String text, BiFunction<Kind, String, String> literal, UnaryOperator<String> plain) {
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (Span span : in(text)) {
      result.append(plain.apply(text.substring(from, span.from())));
      result.append(literal.apply(span.kind(), text.substring(span.from(), span.to())));
      from = span.to();
    }
    return result.append(plain.apply(text.substring(from))).toString();
  }
}
