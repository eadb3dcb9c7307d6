package io.kodama.model;

import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Finds candidate {@code @name} mentions, ignoring case and character width. Only the store knows
 * which names exist; the longest existing name at each position wins. Thread-safe.
 */
public final class Mentions {

  /** Mentions everyone except the author. */
  public static final String ALL = "all";

  /** The maximum username length, in code points. */
  private static final int MAX_NAME_LENGTH = 64;

  private Mentions() {}

  /**
   * A position in a text that may be a mention.
   *
   * @param from the position of the {@code @}, in code points
   * @param names the possible names, longest first
   */
  public record Candidate(int from, List<Name> names) {}

  /**
   * @param text the normalized name
   * @param to the end of the name, in code points
   */
  public record Name(String text, int to) {}

  /**
   * Returns the candidate mentions of a text. The {@code @} must not follow a Latin letter or a
   * digit, as it does in an email address, and a name cannot end inside a run of Latin or Arabic
   * letters, digits and {@code _}. Characters of other scripts, which may not use spaces, can
   * directly precede and follow a mention. {@linkplain TextSpans Code and addresses} contain no
   * mentions.
   */
  public static List<Candidate> findCandidates(String text) {
    if (!hasAtSign(text)) {
      return List.of();
    }
    List<Candidate> candidates = new ArrayList<>();
    BitSet literal = TextSpans.offsets(TextSpans.in(text));
    int codePoints = 0;
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      if (narrow(c) == '@' && mayStartAt(text, at) && !literal.get(at)) {
        List<Name> names = namesAt(text, at + 1, codePoints + 1);
        if (!names.isEmpty()) {
          candidates.add(new Candidate(codePoints, names));
        }
      }
      codePoints += Character.isLowSurrogate(c) ? 0 : 1;
    }
    return candidates;
  }

  /**
   * Resolves each candidate to the user with the longest matching name.
   *
   * @param known the users by name; {@link #ALL} maps to an empty value
   */
  public static List<Mention> resolve(
      List<Candidate> candidates, Map<String, Optional<UserId>> known) {
    List<Mention> mentions = new ArrayList<>(0);
    for (Candidate candidate : candidates) {
      for (Name name : candidate.names()) {
        Optional<UserId> user = known.get(name.text());
        if (user != null) {
          mentions.add(new Mention(candidate.from(), name.to(), user.orElse(null)));
          break;
        }
      }
    }
    return List.copyOf(mentions);
  }

  /** Returns the users of a text's resolved mentions, by the normalized name that was typed. */
  public static Map<String, UserId> usersByName(String text, List<Mention> mentions) {
    if (mentions.isEmpty()) {
      return Map.of();
    }
    int[] points = text.codePoints().toArray();
    Map<String, UserId> users = new HashMap<>();
    for (Mention mention : mentions) {
      int start = mention.from() + 1;
      if (mention.userId() != null && start < mention.to() && mention.to() <= points.length) {
        String name = new String(points, start, mention.to() - start);
        users.put(
            Normalization.of(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT),
            mention.userId());
      }
    }
    return users;
  }

  /**
   * Returns whether a text contains {@code @all} as a mention. A member with a longer name, such as
   * {@code all.hands}, may still take precedence.
   */
  public static boolean mayMentionAll(String text) {
    return mayMention(text, ALL);
  }

  /** Like {@link #mayMentionAll}, for {@code @here}. */
  public static boolean mayMentionHere(String text) {
    return mayMention(text, "here");
  }

  /**
   * Returns whether one of the normalized names follows an {@code @}, even inside code or a longer
   * name.
   */
  public static boolean mayMentionAny(String text, List<String> names) {
    if (names.isEmpty() || !hasAtSign(text)) {
      return false;
    }
    String normalized = Normalization.of(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    return names.stream().anyMatch(name -> normalized.contains("@" + name));
  }

  private static boolean hasAtSign(String text) {
    return text.indexOf('@') >= 0 || text.indexOf('＠') >= 0;
  }

  private static boolean mayMention(String text, String word) {
    if (!hasAtSign(text)) {
      return false;
    }
    BitSet literal = null;
    for (int at = 0; at + word.length() < text.length(); at++) {
      if (narrow(text.charAt(at)) == '@' && mayStartAt(text, at) && isWordAt(text, at + 1, word)) {
        literal = literal == null ? TextSpans.offsets(TextSpans.in(text)) : literal;
        if (!literal.get(at)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean mayStartAt(String text, int at) {
    return at == 0 || !isLatinOrDigit(letterBefore(text, at));
  }

  /** Returns the character before an offset, skipping the marks that modify it. */
  private static int letterBefore(String text, int offset) {
    int at = offset - 1;
    while (at > 0 && isPartOfLetter(text.charAt(at))) {
      at--;
    }
    return narrow(text.charAt(at));
  }

  private static boolean isWordAt(String text, int start, String word) {
    for (int i = 0; i < word.length(); i++) {
      if (Character.toLowerCase(narrow(text.charAt(start + i))) != word.charAt(i)) {
        return false;
      }
    }
    return mayEndAt(text, start + word.length());
  }

  private static List<Name> namesAt(String text, int start, int startInCodePoints) {
    List<Name> names = new ArrayList<>();
    int end = start;
    int to = startInCodePoints;
    while (end < text.length() && isNameChar(text.codePointAt(end))) {
      end += Character.charCount(text.codePointAt(end));
      to++;
      if (mayEndAt(text, end)) {
        String name =
            Normalization.of(text.substring(start, end), Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT);
        if (name.codePointCount(0, name.length()) > MAX_NAME_LENGTH) {
          break;
        }
        names.addFirst(new Name(name, to));
      }
    }
    return names;
  }

  private static boolean mayEndAt(String text, int end) {
    if (end == text.length()) {
      return true;
    }
    int next = text.codePointAt(end);
    return !isPartOfLetter(next)
        && !(isWordChar(letterBefore(text, end)) && isWordChar(narrow(next)));
  }

  private static boolean isNameChar(int c) {
    int narrow = narrow(c);
    return Character.isLetterOrDigit(c)
        || isPartOfLetter(c)
        || narrow == '.'
        || narrow == '_'
        || narrow == '-';
  }

  /** Returns true for combining marks and the sound marks of half-width katakana. */
  private static boolean isPartOfLetter(int c) {
    int type = Character.getType(c);
    return type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK
        || c == 'ﾞ'
        || c == 'ﾟ';
  }

  private static boolean isWordChar(int c) {
    return isLatinOrDigit(c) || c == '_' || isLetterOf(UnicodeScript.ARABIC, c);
  }

  private static boolean isLatinOrDigit(int c) {
    return c < 0x80 ? Character.isLetterOrDigit(c) : isLetterOf(UnicodeScript.LATIN, c);
  }

  private static boolean isLetterOf(UnicodeScript script, int c) {
    return Character.isLetterOrDigit(c) && UnicodeScript.of(c) == script;
  }

  /** Converts a full-width character to ASCII and returns others unchanged. */
  private static int narrow(int c) {
    return c >= '！' && c <= '～' ? c - '！' + '!' : c;
  }
}
