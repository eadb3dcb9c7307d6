package io.kodama.model.summary;

import io.kodama.model.text.CharClasses;
import io.kodama.model.text.InvisibleMarkers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the delimiters of emphasis, like the web app's {@code markdown/emphasis.ts}. A delimiter
 * counts only at a word boundary, so formulas, file names and emoticons keep their characters. A
 * pinned delimiter counts anywhere.
 */
final class EmphasisScanner {

  /** Masks a link, code or an escaped character. */
  static final char PLACEHOLDER = '\uFFFC';

  private static final int MAX_OPEN = 32;
  private static final int MAX_IDENTIFIER_LENGTH = 64;

  /** Matches adjacent delimiters as group 1, a blank line, or an opening parenthesis. */
  private static final Pattern TOKEN = Pattern.compile("([*_~]++)|\n[ \t]*+\n|\\(");

  private static final Pattern PINNED =
      Pattern.compile(InvisibleMarkers.PIN + "(\\*\\*?|~~)" + InvisibleMarkers.PIN);
  private static final Pattern RUN = Pattern.compile("\\*++|_++|~++");
  private static final Pattern IDENTIFIER = Pattern.compile("[a-z][a-z0-9_]*+|[A-Z][A-Z0-9_]*+");

  private static final String SYMBOLS = "\\p{IsExtended_Pictographic}\"'" + PLACEHOLDER;
  private static final String SEPARATORS =
      CharClasses.SPACE
          + CharClasses.BIDI_CONTROL
          + SYMBOLS
          + "|\\p{Pd}\\p{Pi}\\p{Pf}\\u060C\\u061B\\u061F.,;:!?…、。，．！？：；・";
  private static final String WORD_EDGES = SYMBOLS + "\\p{L}\\p{N}\\p{Sc}+#";

  private static final Predicate<String> WORD = anyOf("\\p{L}\\p{N}\\p{M}" + PLACEHOLDER);
  private static final Predicate<String> LETTER = anyOf("\\p{L}");
  private static final Predicate<String> DIGIT = anyOf("\\p{N}");
  private static final Predicate<String> SPACE = anyOf(CharClasses.SPACE);
  private static final Predicate<String> UNSPACED = anyOf(CharClasses.UNSPACED);
  private static final Predicate<String> EMOTICON = anyOf("ﾞﾟ");
  private static final Predicate<String> ARABIC = anyOf("\\p{sc=Arabic}");
  private static final Predicate<String> BEFORE = anyOf(SEPARATORS + "\\p{Ps}¿¡」』）】》〉");
  private static final Predicate<String> AFTER = anyOf(SEPARATORS + "\\p{Pe}「『（【《〈");
  private static final Predicate<String> FIRST = anyOf(WORD_EDGES + "\\p{Ps}\\p{Pi}@\\-−±¿¡»");
  private static final Predicate<String> LAST =
      anyOf(WORD_EDGES + "\\p{M}\\p{Pe}\\p{Pf}“«\\u061F.!?…。！？:：%％");

  /** Next to a space, bold text may also start with a symbol, a command or an emoji shortcode. */
  private static final Predicate<String> FIRST_IN_BOLD =
      Pattern.compile("^(?:[\\p{So}•→]|[/:][\\p{L}\\p{N}])").asPredicate();

  private static final Predicate<String> LAST_IN_BOLD = anyOf("\\p{So}\\p{IsEmoji_Modifier}→,;、");

  /** The character before adjacent delimiters, and the two after them. */
  private record Neighbors(String before, String after, String next) {}

  /** A run of equal delimiters. */
  private record Run(char mark, int from, int length, Neighbors around) {

    boolean isStrong() {
      return mark == '*' && length > 1;
    }

    boolean opens() {
      String before = around.before;
      String after = around.after;
      if (isStrong() && SPACE.test(before) && FIRST_IN_BOLD.test(after + around.next)) {
        return true;
      }
      if (!FIRST.test(after) || EMOTICON.test(after)) {
        return false;
      }
      if (isStrong()) {
        return BEFORE.test(before) || UNSPACED.test(before + after) || ARABIC.test(before);
      }
      boolean followsBlank = SPACE.test(before) || before.equals("|");
      boolean isFace = "(（".contains(before) && UNSPACED.test(after);
      boolean isFootnote =
          mark == '*'
              && DIGIT.test(after)
              && !WORD.test(around.next)
              && !"%％.,".contains(around.next);
      return BEFORE.test(before)
          && ((mark != '_' && followsBlank) || WORD.test(after))
          && !isFace
          && !isFootnote;
    }

    boolean closes() {
      String after = around.after;
      if (isStrong() && SPACE.test(after) && LAST_IN_BOLD.test(around.before)) {
        return true;
      }
      if (!LAST.test(around.before) || EMOTICON.test(around.before)) {
        return false;
      }
      boolean wordContinues =
          ".-:".contains(after) && WORD.test(around.next) && !UNSPACED.test(around.next);
      if (AFTER.test(after) && !wordContinues) {
        return true;
      }
      return isStrong()
          ? UNSPACED.test(around.before + after) || LETTER.test(after)
          : mark != '_' && UNSPACED.test(after) && !DIGIT.test(after);
    }
  }

  private final String text;
  private final BitSet delimiters = new BitSet();
  private final List<Run> open = new ArrayList<>();
  private final List<InlineElement> elements = new ArrayList<>();
  private int lastBlankLine = -1;
  private int lastParenthesis = -1;

  private EmphasisScanner(String text) {
    this.text = text;
  }

  /** Returns the emphasized ranges. */
  static List<InlineElement> scan(String text) {
    List<InlineElement> elements = new ArrayList<>();
    List<MatchResult> open = new ArrayList<>();
    char[] outline = text.toCharArray();
    for (MatchResult closer : PINNED.matcher(text).results().toList()) {
      int at = open.stream().map(MatchResult::group).toList().indexOf(closer.group());
      if (at < 0) {
        open.add(closer);
        continue;
      }
      MatchResult opener = open.get(at);
      open.subList(at, open.size()).clear();
      elements.addAll(unpinnedIn(outline, opener.end(), closer.start()));
      InlineElement.Kind kind = kindOf(closer.group(1).charAt(0), closer.group(1).length());
      elements.add(
          new InlineElement(kind, opener.start(), opener.end(), closer.start(), closer.end()));
      // Like a link, the pair is one word for the delimiters around it.
      Arrays.fill(outline, opener.start(), closer.end(), PLACEHOLDER);
    }
    elements.addAll(unpinnedIn(outline, 0, outline.length));
    return elements;
  }

  private static List<InlineElement> unpinnedIn(char[] outline, int from, int to) {
    return new EmphasisScanner(new String(outline, from, to - from))
        .scan().stream().map(element -> element.movedBy(from)).toList();
  }

  private static InlineElement.Kind kindOf(char mark, int size) {
    if (mark == '~') {
      return InlineElement.Kind.STRIKETHROUGH;
    }
    return size == 2 ? InlineElement.Kind.BOLD : InlineElement.Kind.ITALIC;
  }

  private List<InlineElement> scan() {
    Matcher token = TOKEN.matcher(text);
    Matcher run = RUN.matcher(text);
    while (token.find()) {
      if (token.start(1) >= 0) {
        Neighbors around = neighbors(token.start(), token.end());
        run.region(token.start(), token.end());
        while (run.find()) {
          add(new Run(text.charAt(run.start()), run.start(), run.end() - run.start(), around));
        }
      } else if (text.charAt(token.start()) == '(') {
        lastParenthesis = token.start();
      } else {
        lastBlankLine = token.start();
      }
    }
    return elements;
  }

  private void add(Run run) {
    if (run.mark == '~' ? run.length != 2 : run.length > 3) {
      return;
    }
    if (!open.isEmpty() && isIdentifier(open.getLast(), run)) {
      open.removeLast();
      return;
    }
    if (run.closes()) {
      close(run);
    }
    if (unused(run) == run.length && run.opens()) {
      open.add(run);
      if (open.size() > MAX_OPEN) {
        open.removeFirst();
      }
    }
  }

  /** Uses up the closer from its start, and each opener from its end. */
  private void close(Run closer) {
    for (int at = open.size() - 1; at >= 0 && unused(closer) > 0; at--) {
      Run opener = open.get(at);
      while (matches(opener, closer)) {
        int size = Math.min(unused(opener), unused(closer)) == 2 ? 2 : 1;
        int to = opener.from + unused(opener);
        int from = closer.from + closer.length - unused(closer);
        delimiters.set(to - size, to);
        delimiters.set(from, from + size);
        elements.add(
            new InlineElement(kindOf(opener.mark, size), to - size, to, from, from + size));
        open.subList(unused(opener) > 0 ? at + 1 : at, open.size()).clear();
      }
    }
  }

  private int unused(Run run) {
    return run.length - delimiters.get(run.from, run.from + run.length).cardinality();
  }

  /** Recognizes names such as {@code __main__} and {@code __init__.py}. */
  private boolean isIdentifier(Run opener, Run run) {
    int from = opener.from + opener.length;
    if (opener.mark != run.mark
        || opener.length != run.length
        || run.from - from >= MAX_IDENTIFIER_LENGTH) {
      return false;
    }
    String name = text.substring(from, run.from);
    return run.closes()
        ? run.mark == '_' && run.length == 2 && IDENTIFIER.matcher(name).matches()
        : !SPACE.test(name);
  }

  private boolean matches(Run opener, Run closer) {
    if (opener.mark != closer.mark) {
      return false;
    }
    int opening = unused(opener);
    int closing = unused(closer);
    if (Math.min(opening, closing) == 0 || (opening != closing && Math.max(opening, closing) < 3)) {
      return false;
    }
    return opener.isStrong()
        ? !isExponent(opener, closer)
        : opener.mark == '~' || lastBlankLine < opener.from;
  }

  /** Recognizes formulas such as {@code 縦**2 + 横**2} and {@code f(**a)**b}. */
  private boolean isExponent(Run opener, Run closer) {
    Neighbors start = opener.around;
    Neighbors end = closer.around;
    return (end.before.equals(")") && lastParenthesis < opener.from)
        || (WORD.test(start.before) && DIGIT.test(start.after) && DIGIT.test(end.after))
        || (WORD.test(end.after)
            && !UNSPACED.test(end.before + end.after)
            && !BEFORE.test(start.before));
  }

  /** Skips an emoji's variation selector. The ends of the text count as spaces. */
  private Neighbors neighbors(int from, int to) {
    int end = from > 0 && text.charAt(from - 1) == '\uFE0F' ? from - 1 : from;
    String before = end == 0 ? " " : Character.toString(text.codePointBefore(end));
    String after = characterAt(to);
    return new Neighbors(before, after, characterAt(to + after.length()));
  }

  private String characterAt(int at) {
    return at < text.length() ? Character.toString(text.codePointAt(at)) : " ";
  }

  private static Predicate<String> anyOf(String characters) {
    return Pattern.compile("[" + characters + "]").asPredicate();
  }
}
