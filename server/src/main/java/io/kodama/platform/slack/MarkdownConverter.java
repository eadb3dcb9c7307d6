package io.kodama.platform.slack;

import io.kodama.model.Shortcodes;
import io.kodama.model.TextSpans;
import io.kodama.model.summary.InlineElement;
import io.kodama.model.summary.SyntaxScanner;
import io.kodama.model.text.InvisibleMarkers;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts Markdown to Slack's mrkdwn. Bots parse the result, so it is rewritten in place and not
 * rendered from a syntax tree: spacing, lists and anything else that mrkdwn lacks stay as typed.
 * Thread-safe.
 */
public final class MarkdownConverter {

  /** A noncharacter that replaces a converted part of the text while the rest is converted. */
  private static final char MARK = '\uFDD2';

  private static final Pattern MARKS = Pattern.compile(String.valueOf(MARK));
  private static final Pattern LINK =
      Pattern.compile(
          "(?<!\\\\)\\[([^\\[\\]\n]++)]\\(((?:https?://|mailto:)[^\\s()]*+(?:\\([^\\s()]*+\\)[^\\s()]*+)?)\\)"
              + "|<(https?://[^\\s<>]++)>");
  private static final Pattern URL = Pattern.compile("(?i)https?://.+|mailto:.+");
  private static final Pattern EMAIL = Pattern.compile("[\\w.+-]++@[\\w.-]++");
  private static final Pattern EMOJI =
      Pattern.compile("(?=\\p{IsEmoji})(?:(?=\\P{ASCII})|(?=.\uFE0F))\\X");

  private MarkdownConverter() {}

  /** Replaces a range of the text, in UTF-16 code units, with finished mrkdwn. */
  public record Token(int from, int to, String mrkdwn) {}

  /** Converts a text. Of overlapping mentions, links and code, the one that starts first wins. */
  public static String toMrkdwn(String markdown, List<Token> mentions) {
    String text = markdown.replace(MARK, ' ');
    List<Token> tokens = new ArrayList<>(mentions);
    LINK.matcher(text).results().map(MarkdownConverter::link).forEach(tokens::add);
    for (TextSpans.Span span : TextSpans.in(text)) {
      tokens.add(
          new Token(span.from(), span.to(), literal(text.substring(span.from(), span.to()))));
    }
    tokens.sort(Comparator.comparingInt(Token::from));
    String marked = convertEmphasis(text);
    StringBuilder prose = new StringBuilder();
    Queue<String> converted = new ArrayDeque<>();
    int end = 0;
    for (Token token : tokens) {
      if (token.from() >= end) {
        prose.append(withoutMarks(marked.substring(end, token.from()))).append(MARK);
        converted.add(token.mrkdwn());
        end = token.to();
      }
    }
    prose.append(withoutMarks(marked.substring(end)));
    return MARKS
        .matcher(escape(nameEmoji(prose.toString())))
        .replaceAll(_ -> Matcher.quoteReplacement(converted.remove()));
  }

  /** Escapes the three characters that mrkdwn reserves. */
  public static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  private static Token link(MatchResult link) {
    String inner =
        link.group(3) == null
            ? target(link.group(2)) + "|" + escape(InvisibleMarkers.strip(link.group(1)))
            : target(link.group(3));
    return new Token(link.start(), link.end(), "<" + inner + ">");
  }

  private static String literal(String text) {
    if (URL.matcher(text).matches()) {
      return "<" + target(text) + ">";
    }
    return EMAIL.matcher(text).matches() ? "<mailto:%1$s|%1$s>".formatted(text) : escape(text);
  }

  private static String target(String url) {
    return escape(url).replace("|", "%7C");
  }

  /** Keeps the offsets, by replacing each character that mrkdwn omits with {@link #MARK}. */
  private static String convertEmphasis(String text) {
    if (text.chars().noneMatch(c -> c == '*' || c == '~' || c == '\\' || isMarker(c))) {
      return text;
    }
    SyntaxScanner syntax = SyntaxScanner.of(text);
    char[] converted = text.toCharArray();
    for (InlineElement element : syntax.elements()) {
      char first = text.charAt(element.from());
      char typed = first == InvisibleMarkers.PIN ? text.charAt(element.from() + 1) : first;
      if (typed == '*' || typed == '~') {
        Arrays.fill(converted, element.from(), element.start(), MARK);
        Arrays.fill(converted, element.end(), element.to(), MARK);
        char sign = element.kind() == InlineElement.Kind.ITALIC ? '_' : typed;
        converted[element.from()] = sign;
        converted[element.end()] = sign;
      }
    }
    for (int at = 0; at < converted.length; at++) {
      boolean isHidden = syntax.shownAt(at) == SyntaxScanner.HIDDEN;
      if (syntax.isEscape(at) || (isHidden && isMarker(converted[at]))) {
        converted[at] = MARK;
      }
    }
    return new String(converted);
  }

  private static boolean isMarker(int c) {
    return c == InvisibleMarkers.ESCAPE || c == InvisibleMarkers.ITEM;
  }

  private static String withoutMarks(String text) {
    return text.replace(String.valueOf(MARK), "");
  }

  /**
   * Keeps an emoji where its name would not be converted back, so that a bot can quote the text.
   */
  private static String nameEmoji(String text) {
    return EMOJI
        .matcher(text)
        .replaceAll(
            found -> {
              String before = text.substring(Math.max(0, found.start() - 1), found.start());
              return Matcher.quoteReplacement(
                  EmojiNames.findSlackName(found.group())
                      .map(name -> ":" + name + ":")
                      .filter(code -> Shortcodes.replace(before + code, _ -> "").equals(before))
                      .orElse(found.group()));
            });
  }
}
