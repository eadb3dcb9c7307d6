package io.kodama.feature.translations;

import io.kodama.feature.translations.Literals.Range;
import io.kodama.model.Normalization;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text in which {@linkplain Literals literals} and mentions are replaced with the placeholders
 * <code>{1}</code>, <code>{2}</code> and so on, which models know from localization files. Text
 * that looks like a placeholder is replaced too. Offsets are in UTF-16 code units. Immutable.
 */
final class MaskedText {

  /** Models that write Japanese or Chinese sometimes widen the characters or add spaces. */
  private static final Pattern PLACEHOLDER = Pattern.compile("[{｛] ?([0-9０-９]{1,5}) ?[}｝]");

  /** Characters that cannot be stored, or that reorder the text after them. */
  private static final Pattern CONTROLS =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\u202A-\\u202E\\u2066-\\u2069&&[^\\n\\t]]");

  private final String source;
  private final List<Range> mentions;
  private final List<Range> possibleMentions;
  private final List<Range> literals = new ArrayList<>();
  private final String text;

  /**
   * A translation with the original literals.
   *
   * @param mentionOffsets the new offset of each given mention, in the given order
   */
  record Restored(String text, List<Integer> mentionOffsets) {}

  /**
   * @param mentions the mentions that the server has resolved
   */
  MaskedText(String source, List<Range> mentions) {
    this.source = source;
    this.mentions = mentions;
    this.possibleMentions = Literals.possibleMentions(source);
    BitSet masked = new BitSet();
    mentions.forEach(mention -> masked.set(mention.from(), mention.to()));
    for (Range possible : possibleMentions) {
      if (!masked.get(possible.from())) {
        masked.set(possible.from(), possible.to());
      }
    }
    masked.or(Literals.offsetsIn(source));
    PLACEHOLDER.matcher(source).results().forEach(found -> masked.set(found.start(), found.end()));
    StringBuilder result = new StringBuilder();
    int end = 0;
    for (int from = masked.nextSetBit(0); from >= 0; from = masked.nextSetBit(end)) {
      result.append(source, end, from);
      end = masked.nextClearBit(from);
      literals.add(new Range(from, end));
      result.append('{').append(literals.size()).append('}');
    }
    this.text = result.append(source, end, source.length()).toString();
  }

  String text() {
    return text;
  }

  /** Returns the numbers of the placeholders in a masked text, in ascending order. */
  static List<Integer> placeholdersIn(String masked) {
    return PLACEHOLDER.matcher(masked).results().map(MaskedText::number).sorted().toList();
  }

  /** Returns a masked text without its placeholders. */
  static String prose(String masked) {
    return PLACEHOLDER.matcher(masked).replaceAll("\uFFFC");
  }

  /** Removes the characters that a model's answer must not have. */
  static String withoutControls(String answer) {
    return CONTROLS.matcher(answer).replaceAll("");
  }

  /**
   * Puts the literals back into a translation of {@link #text}. Returns nothing unless each
   * placeholder occurs once, and the result has the same literals and mentions as the source.
   */
  Optional<Restored> restore(String translation) {
    if (!placeholdersIn(translation).equals(placeholdersIn(text))) {
      return Optional.empty();
    }
    StringBuilder result = new StringBuilder();
    NavigableMap<Integer, Integer> shifts = new TreeMap<>();
    int end = 0;
    for (Matcher found = PLACEHOLDER.matcher(translation); found.find(); ) {
      Range range = literals.get(number(found) - 1);
      String literal = range.in(source);
      result.append(translation, end, found.start());
      end = found.end();
      result.append(separatorBefore(literal, result));
      shifts.put(range.from(), result.length() - range.from());
      result.append(literal).append(separatorAfter(literal, translation, end));
    }
    String restored = result.append(translation, end, translation.length()).toString();
    return Literals.arePreserved(source, restored) && hasSameMentions(restored, shifts)
        ? Optional.of(
            new Restored(restored, mentions.stream().map(one -> moved(one, shifts)).toList()))
        : Optional.empty();
  }

  /** Clients resolve the mentions of forwarded texts by name, so such a name must not grow. */
  private boolean hasSameMentions(String restored, NavigableMap<Integer, Integer> shifts) {
    Map<Integer, String> found = new HashMap<>();
    Literals.possibleMentions(restored).forEach(one -> found.put(one.from(), one.in(restored)));
    BitSet resolved = new BitSet();
    mentions.forEach(mention -> resolved.set(mention.from(), mention.to()));
    for (Range mention : possibleMentions) {
      String name = found.remove(moved(mention, shifts));
      if (name == null || !(resolved.get(mention.from()) || name.equals(mention.in(source)))) {
        return false;
      }
    }
    return found.isEmpty();
  }

  private static int moved(Range mention, NavigableMap<Integer, Integer> shifts) {
    return mention.from() + Objects.requireNonNull(shifts.floorEntry(mention.from())).getValue();
  }

  /** Keeps a code block on its own lines, and a word from joining an address or a name. */
  private static String separatorBefore(String literal, StringBuilder before) {
    if (before.isEmpty()) {
      return "";
    }
    if (isCodeBlock(literal)) {
      String line = before.substring(before.lastIndexOf("\n") + 1);
      return line.codePoints().anyMatch(Character::isLetter) ? "\n" : "";
    }
    return separator(literal.codePointAt(0), before.codePointBefore(before.length()));
  }

  private static String separatorAfter(String literal, String translation, int next) {
    if (next == translation.length()) {
      return "";
    }
    if (isCodeBlock(literal)) {
      return translation.charAt(next) == '\n' ? "" : "\n";
    }
    return separator(literal.codePointBefore(literal.length()), translation.codePointAt(next));
  }

  private static String separator(int edge, int neighbor) {
    boolean canJoin = Character.isLetterOrDigit(edge) || "@＠:/=_-".indexOf(edge) >= 0;
    return canJoin && Character.isLetterOrDigit(neighbor) ? " " : "";
  }

  private static boolean isCodeBlock(String literal) {
    return literal.startsWith("```") && literal.endsWith("```") && literal.contains("\n");
  }

  private static int number(MatchResult placeholder) {
    return Integer.parseInt(Normalization.of(placeholder.group(1), Normalizer.Form.NFKC));
  }
}
