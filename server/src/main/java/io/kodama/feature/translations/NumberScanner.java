package io.kodama.feature.translations;

import io.kodama.model.Normalization;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the numbers of a text in any language, such as "30.000", "3万", "3 pm" and "March". */
final class NumberScanner {

  /** Digits in groups. Three digits after a separator are taken as thousands. */
  private static final String GROUPED =
      "(?<whole>[1-9]\\d{0,2}(?:(?:,\\d\\d){1,3},\\d{3}"
          + "|(?<separator>[,.'’ ٬])\\d{3}(?:\\k<separator>\\d{3}){0,8}))(?!\\d)";

  private static final Pattern NUMBER =
      Pattern.compile("(?:" + GROUPED + "|(?<plain>\\d++))(?:[.,٫](?<fraction>\\d++))?");

  /** A number, a word, or a character of a script in which numerals adjoin other words. */
  private static final Pattern TERM =
      Pattern.compile(
          NUMBER.pattern()
              + "|다섯|여섯|일곱|여덟|아홉|이틀|千[米克瓦]|[\\p{IsHan}\\p{IsHangul}]"
              + "|[\\p{L}\\p{M}&&[^\\p{IsHan}\\p{IsHangul}\\p{IsHiragana}\\p{IsKatakana}ー]]++");

  /** A date such as 8.1.2027, a version or a list, whose parts are separate numbers. */
  private static final Pattern SEPARATE_PARTS =
      Pattern.compile(
          "(?<![\\d.,])(?:\\d{1,4}([.,])\\d{1,2}\\1(?!\\d{3}\\b)\\d++(?:\\1\\d++){0,20}"
              + "|\\d{1,2}\\.\\d\\d(?= ?(?:uhr|[ap]\\.?m)\\b))");

  private static final Pattern AFTER_HOUR =
      Pattern.compile(
          "(?:[:;h](?<minutes>[0-5]\\d)(?!\\d))?"
              + " ?(?:(?<half>[ap])\\.?m\\b|(?<unit>[時时](?![間间])|[点點]|시(?!간)|(?:uhr|h|o.clock)\\b))?");
  private static final Pattern BEFORE_HOUR =
      Pattern.compile("(?:(?<am>午前|上午|早上|오전)|午後|下午|晚上|오후) ?\\z");
  private static final Pattern AND_A_HALF = Pattern.compile("\\p{L}{1,2}半");
  private static final Pattern RANGE =
      Pattern.compile(" ?(?:[-–~〜]|to|or|and|bis|à|a|から) ?\\p{Sc}?");

  /**
   * A number in a text.
   *
   * @param values its possible values
   * @param hours if it is the hour of a time, the possible hours from 0 to 23; otherwise empty
   * @param isRequired false for words, which often are no numbers, for 1, which may become "a", and
   *     for 00 minutes
   */
  record Quantity(Set<BigDecimal> values, Set<Integer> hours, boolean isRequired) {
    boolean matches(Quantity other) {
      return (hours.isEmpty() || other.hours.isEmpty())
          ? values.stream().anyMatch(other.values::contains)
          : !Collections.disjoint(hours, other.hours);
    }
  }

  private final String text;
  private final List<MatchResult> terms;
  private final List<Quantity> found = new ArrayList<>();
  private int next;
  private int previousEnd;

  private NumberScanner(String text) {
    this.text = text;
    this.terms = TERM.matcher(text).results().toList();
  }

  static List<Quantity> scan(String text) {
    StringBuilder ascii = new StringBuilder();
    Normalization.of(text, Normalizer.Form.NFKC)
        .toLowerCase(Locale.ROOT)
        .codePoints()
        .forEach(
            c -> ascii.appendCodePoint(Character.isDigit(c) ? '0' + Character.digit(c, 10) : c));
    NumberScanner scanner =
        new NumberScanner(
            SEPARATE_PARTS
                .matcher(ascii)
                .replaceAll(parts -> parts.group().replaceAll("[.,]", ";")));
    while (scanner.next < scanner.terms.size()) {
      scanner.read();
    }
    return scanner.found;
  }

  private void read() {
    MatchResult first = terms.get(next);
    Set<BigDecimal> months = NumberWords.MONTHS.get(first.group());
    if (months != null) {
      found.add(new Quantity(valueSet(months), Set.of(), false));
    }
    boolean isScale =
        NumberWords.SCALES.containsKey(first.group())
            && !NumberWords.AMBIGUOUS_SCALES.contains(first.group());
    if (valueOf(first) == null && !isScale) {
      next++;
    } else if (!hasDigits(first) || !readTime(first)) {
      readAmount(first);
    }
  }

  /** Adds the hour and the minutes of a time, if one starts at this term. */
  private boolean readTime(MatchResult term) {
    Matcher after = AFTER_HOUR.matcher(text).region(term.end(), text.length());
    if (!term.group().matches("[01]?\\d|2[0-4]") || !after.lookingAt()) {
      return false;
    }
    String minutes = after.group("minutes");
    String half = after.group("half");
    if (minutes == null && half == null && after.group("unit") == null) {
      return false;
    }
    Matcher before = BEFORE_HOUR.matcher(text).region(Math.max(0, term.start() - 3), term.start());
    if (before.find()) {
      half = before.group("am") == null ? "p" : "a";
    }
    int hour = Integer.parseInt(term.group());
    Set<Integer> hours =
        hour == 0 || hour > 12
            ? Set.of(hour % 24)
            : half == null
                ? Set.of(hour % 12, hour % 12 + 12)
                : Set.of(hour % 12 + (half.equals("p") ? 12 : 0));
    Set<BigDecimal> values = valueSet(Set.of(BigDecimal.valueOf(hour)));
    if (hour > 12 || "p".equals(half)) {
      values.add(BigDecimal.valueOf(hour > 12 ? hour - 12 : hour + 12));
    }
    found.add(new Quantity(values, hours, true));
    if (minutes != null && !minutes.equals("00")) {
      found.add(new Quantity(valueSet(Set.of(new BigDecimal(minutes))), Set.of(), true));
    }
    while (next < terms.size() && terms.get(next).start() < after.end()) {
      next++;
    }
    return true;
  }

  /** Adds a number with its scales, such as "1億2000万" or "twenty-five thousand". */
  private void readAmount(MatchResult first) {
    Deque<BigDecimal> parts = new ArrayDeque<>();
    Set<BigDecimal> values = new TreeSet<>();
    BigDecimal pending = BigDecimal.ZERO;
    BigDecimal totalScale = BigDecimal.ONE;
    MatchResult last;
    do {
      last = terms.get(next++);
      BigDecimal scale = NumberWords.SCALES.get(last.group());
      BigDecimal value = valueOf(last);
      if (value != null) {
        pending = pending.add(value);
      } else if (scale != null) {
        if (NumberWords.AMBIGUOUS_SCALES.contains(last.group())) {
          values.add(pending);
        }
        while (!parts.isEmpty() && parts.getLast().compareTo(scale) < 0) {
          pending = pending.add(parts.removeLast());
        }
        parts.add(pending.signum() == 0 ? scale : pending.multiply(scale));
        pending = BigDecimal.ZERO;
        totalScale = totalScale.multiply(parts.size() == 1 ? scale : BigDecimal.ONE);
      }
    } while (next < terms.size() && continues(last, terms.get(next)));
    BigDecimal total = parts.stream().reduce(pending, BigDecimal::add);
    values.add(total);
    if (AND_A_HALF.matcher(text).region(last.end(), text.length()).lookingAt()) {
      values.add(total.add(new BigDecimal("0.5")));
    }
    if (!found.isEmpty() && RANGE.matcher(text).region(previousEnd, first.start()).matches()) {
      // In "3 to 5 million", the scale also applies to the first number.
      Set<BigDecimal> start = found.getLast().values();
      start.addAll(start.stream().map(totalScale::multiply).toList());
    }
    previousEnd = last.end();
    boolean isImplied = total.compareTo(BigDecimal.ONE) == 0 || first.group().equals("00");
    found.add(new Quantity(values, Set.of(), hasDigits(first) && !isImplied));
  }

  /** Returns whether a term belongs to the same number as the one before it. */
  private boolean continues(MatchResult last, MatchResult term) {
    String gap = text.substring(last.end(), term.start());
    if (!gap.isEmpty() && !gap.equals(" ") && !(gap.equals("-") && !hasDigits(term))) {
      return false;
    }
    if (NumberWords.SCALES.containsKey(term.group())) {
      return !term.group().equals(last.group()) && !(isHangul(term) && !gap.isEmpty());
    }
    BigDecimal value = valueOf(term);
    BigDecimal scale = NumberWords.SCALES.get(last.group());
    if (value == null) {
      return false;
    }
    if (scale != null) {
      return value.compareTo(scale) < 0
          && (gap.isEmpty() || (hasDigits(term) ? isHangul(last) : !isHangul(last)));
    }
    return last.group().endsWith("ty") && !hasDigits(term) && value.compareTo(BigDecimal.TEN) < 0;
  }

  private static @Nullable BigDecimal valueOf(MatchResult term) {
    if (!hasDigits(term)) {
      return NumberWords.VALUES.get(term.group());
    }
    String whole = term.group("whole") == null ? term.group("plain") : term.group("whole");
    String fraction = term.group("fraction");
    return new BigDecimal(whole.replaceAll("\\D", "") + (fraction == null ? "" : "." + fraction));
  }

  private static boolean hasDigits(MatchResult term) {
    return Character.isDigit(term.group().charAt(0));
  }

  private static boolean isHangul(MatchResult term) {
    return Character.UnicodeScript.of(term.group().charAt(0)) == Character.UnicodeScript.HANGUL;
  }

  /** Returns a modifiable set in which 1.5 equals 1.50. */
  private static Set<BigDecimal> valueSet(Set<BigDecimal> values) {
    return new TreeSet<>(values);
  }
}
