package io.kodama.model.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds where the URLs of one text end, like the web app's {@code markdown/links.ts}. */
public final class UrlScanner {

  /** How far the patterns look ahead, in characters. */
  private static final int WINDOW = 48;

  private static final Pattern ENDS =
      Pattern.compile(
          "["
              + CharClasses.SPACE
              + CharClasses.BIDI_CONTROL
              + InvisibleMarkers.PIN
              + InvisibleMarkers.ESCAPE
              + "<>`\\\\“”„«»‹›\\u060C\\u061B\\u061F｀（）「」『』【】〔〕〈〉《》｛｝［］、。，．！？；：…・～〜を\\p{Cc}]"
              // The end of a link's label, the next URL of a list, or a caret of a face.
              + "|\\]\\(|[,;|]https?://|\\(\\^|\\^(?![a-z0-9%(])",
          Pattern.CASE_INSENSITIVE);
  private static final String ENDS_HOST = "()*~,;!$&=+|^{\"'";
  private static final Pattern PRECEDES_WORD = Pattern.compile(".[A-Za-z0-9]");
  private static final Pattern UNSPACED = Pattern.compile("[" + CharClasses.UNSPACED + "]");

  /** Japanese in a file name, as in {@code /2026年度資料.pdf}. */
  private static final Pattern FILE_NAME =
      Pattern.compile("[\\p{sc=Han}\\p{sc=Katakana}\\p{sc=Hangul}ー]++[./_=&%-]++[A-Za-z0-9]");

  /** Words that continue a Japanese or Korean sentence after a URL. */
  private static final Pattern PARTICLE =
      Pattern.compile(
          "[をはがにでのともへやだなねよっ]|か(?:ら|な|も|\\z)|まで|より|など|さん|見て|みて|くだ"
              + "|(?:에서|에|으로|로|을|를|은|는|입니다)(?![가-힣])");

  private static final Pattern OPENING_UNDERSCORE = Pattern.compile("(?<![A-Za-z0-9_])_");

  private final String text;
  private final Matcher ends;
  private final Matcher precedesWord;
  private final Matcher unspaced;
  private final Matcher fileName;
  private final Matcher particle;
  private final int firstUnderscore;

  public UrlScanner(String text) {
    this.text = text;
    this.ends = ENDS.matcher(text);
    this.precedesWord = PRECEDES_WORD.matcher(text);
    this.unspaced = UNSPACED.matcher(text);
    this.fileName = FILE_NAME.matcher(text);
    this.particle = PARTICLE.matcher(text);
    Matcher underscore = OPENING_UNDERSCORE.matcher(text);
    this.firstUnderscore = underscore.find() ? underscore.start() : text.length();
  }

  /** Returns the end of the URL that starts at {@code from} and has its host at {@code begin}. */
  public int end(int from, int begin, boolean isInTable) {
    int end = scan(begin, isInTable || text.startsWith("<", from - 1));
    return trim(begin, end, firstUnderscore < from);
  }

  private int scan(int begin, boolean endsAtPipe) {
    int depth = 0; // the number of path segments so far; 0 is the host
    int parentheses = 0;
    int brackets = 0;
    boolean isQuoted = false;
    boolean startsPart = true;
    boolean isUnspacedPart = false;
    int at = begin;
    while (at < text.length()) {
      int c = text.codePointAt(at);
      boolean isNested = parentheses + brackets > 0;
      boolean endsHere =
          switch (c) {
            case '\'' -> !isNested && !isAt(precedesWord, at);
            case '"' ->
                !isNested && !isQuoted && !(text.charAt(at - 1) == '=' && isAt(precedesWord, at));
            case ')' -> parentheses == 0;
            case '}' -> brackets == 0;
            case '|' -> endsAtPipe;
            default -> false;
          };
      if (endsHere || isAt(ends, at) || (depth == 0 && ENDS_HOST.indexOf(c) >= 0)) {
        break;
      }
      boolean isUnspaced = c > 0x7F && isAt(unspaced, at);
      if (startsPart) {
        isUnspacedPart = isUnspaced && mayStartPart(at, depth);
      }
      if (isUnspaced && !isUnspacedPart && !(depth > 0 && isAt(fileName, at))) {
        break;
      }
      isUnspacedPart = (isUnspacedPart || isUnspaced) && c != ')';
      switch (c) {
        case '/', '?', '#' -> depth++;
        case '(' -> parentheses++;
        case ')' -> parentheses--;
        case '[', '{' -> brackets++;
        case ']', '}' -> brackets = Math.max(0, brackets - 1);
        case '"' -> isQuoted = !isQuoted;
        default -> {}
      }
      startsPart = c == '(' ? startsPart : "/.=?&#_+~-".indexOf(c) >= 0;
      at += Character.charCount(c);
    }
    return at;
  }

  /** Accepts {@code /wiki/ひらがな}, but not {@code example.com/です}. */
  private boolean mayStartPart(int at, int depth) {
    boolean isHiragana =
        Character.UnicodeScript.of(text.codePointAt(at)) == Character.UnicodeScript.HIRAGANA;
    return (depth == 0 || !isAt(particle, at)) && (depth > 1 || !isHiragana);
  }

  /** Removes the punctuation of the surrounding sentence, and brackets without an opening one. */
  private int trim(int begin, int found, boolean mayBeEmphasized) {
    int parentheses = 0;
    int brackets = 0;
    for (int at = begin; at < found; at++) {
      switch (text.charAt(at)) {
        case '(' -> parentheses++;
        case ')' -> parentheses--;
        case '[' -> brackets++;
        case ']' -> brackets--;
        default -> {}
      }
    }
    int end = found;
    for (; end > begin; end--) {
      char last = text.charAt(end - 1);
      if (last == ')' && parentheses < 0) {
        parentheses++;
      } else if (last == ']' && brackets < 0) {
        brackets++;
      } else if (last == '_' ? !mayBeEmphasized : ".,;:!?*~'([{|".indexOf(last) < 0) {
        break;
      }
    }
    return end;
  }

  private boolean isAt(Matcher matcher, int at) {
    return matcher.region(at, Math.min(text.length(), at + WINDOW)).lookingAt();
  }
}
