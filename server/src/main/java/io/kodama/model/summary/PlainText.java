package io.kodama.model.summary;

import io.kodama.model.Mention;
import io.kodama.model.UserId;
import io.kodama.model.text.CharClasses;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes the Markdown syntax that the web app hides. A CommonMark parser would remove more: it
 * turns {@code 2*3*4} into "234". Takes linear time and does not recurse. Thread-safe.
 */
public final class PlainText {

  private static final Pattern SPACES = Pattern.compile("[" + CharClasses.SPACE + "]++");
  private static final Pattern MARK = Pattern.compile("(?<!\\\\)[*_~`]");

  private PlainText() {}

  /**
   * Escapes the marks in a literal text that would start or end emphasis or code. Other marks stay
   * as they are, because the web app would display a backslash before them.
   */
  public static String escape(String text) {
    Matcher marks = MARK.matcher(text);
    if (!marks.find()) {
      return text;
    }
    // Without brackets there is no link, whose whole URL would count as syntax.
    var syntax = new SyntaxScanner(text.replace('\r', '\n').replace('[', '('), new BitSet());
    return marks.replaceAll(mark -> syntax.isSyntax(mark.start()) ? "\\\\$0" : "$0");
  }

  /** Returns the text on one line. A mention of a user without a display name stays as typed. */
  static String of(String source, List<Mention> mentions, Map<UserId, String> displayNames) {
    return of(source, SyntaxScanner.of(source), mentions, displayNames);
  }

  /** Like {@link #of}, but also removes the markers of headings. */
  static String ofNote(String source, List<Mention> mentions, Map<UserId, String> displayNames) {
    return of(source, SyntaxScanner.of(source).hideHeadingMarkers(), mentions, displayNames);
  }

  private static String of(
      String source,
      SyntaxScanner syntax,
      List<Mention> mentions,
      Map<UserId, String> displayNames) {
    Map<Integer, Mention> named = new HashMap<>();
    for (Mention mention : mentions) {
      if (mention.userId() != null && displayNames.containsKey(mention.userId())) {
        named.put(mention.from(), mention);
      }
    }
    StringBuilder text = new StringBuilder();
    int codePoints = 0;
    int mentionEnd = 0;
    for (int at = 0; at < source.length(); at++) {
      char shown = syntax.shownAt(at);
      Mention mention = shown == '@' || shown == '＠' ? named.get(codePoints) : null;
      if (mention != null) {
        text.append('@').append(displayNames.get(mention.userId()));
        mentionEnd = mention.to();
      } else if (codePoints >= mentionEnd && shown != SyntaxScanner.HIDDEN) {
        text.append(shown);
      }
      codePoints += Character.isHighSurrogate(source.charAt(at)) ? 0 : 1;
    }
    return SPACES.matcher(text).replaceAll(" ").strip();
  }
}
