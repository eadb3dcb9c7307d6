package io.kodama.model.summary;

import io.kodama.model.text.InvisibleMarkers;
import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Distinguishes escapes from the backslashes of paths, patterns and emoticons. */
final class EscapeScanner {

  private static final Pattern BACKSLASHES =
      Pattern.compile("(?<![\\\\" + InvisibleMarkers.ESCAPE + "])\\\\++(?=[*_~`\\[\\]()>+\\-.])");
  private static final Pattern AFTER_DRIVE_LETTER = Pattern.compile("(?<=(?<![A-Za-z])[A-Za-z]:)");

  /** The label of a link, if all brackets in it are escaped. */
  private static final Pattern LINK_LABEL =
      Pattern.compile("(?i)(?<!\\\\)\\[(?:[^\\[\\]\n]|(?<=\\\\)[\\[\\]])*+]\\([a-z]++:");

  private static final Pattern ESCAPED_BRACKET = Pattern.compile("\\\\[\\[\\]]");

  private EscapeScanner() {}

  /**
   * Finds the backslashes before a bracket in a link label, or before syntax that would otherwise
   * have applied.
   */
  static BitSet scan(String source) {
    BitSet escapes = new BitSet();
    Matcher run = BACKSLASHES.matcher(source);
    if (!run.find()) {
      return escapes;
    }
    for (Matcher label = LINK_LABEL.matcher(source); label.find(); ) {
      int from = label.start();
      ESCAPED_BRACKET
          .matcher(label.group())
          .results()
          .forEach(found -> escapes.set(from + found.start()));
    }
    SyntaxScanner unescaped = new SyntaxScanner(run.replaceAll(""), new BitSet());
    Matcher path = AFTER_DRIVE_LETTER.matcher(source).useTransparentBounds(true);
    int removed = 0;
    run.reset();
    while (run.find()) {
      int length = run.end() - run.start();
      if (length % 2 == 1
          && unescaped.isSyntax(run.start() - removed)
          && !path.region(run.start(), run.end()).lookingAt()) {
        escapes.set(run.end() - 1);
      }
      removed += length;
    }
    return escapes;
  }
}
