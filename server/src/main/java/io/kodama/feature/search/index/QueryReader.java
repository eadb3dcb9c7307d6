package io.kodama.feature.search.index;

import io.kodama.feature.search.index.Phrase.Mode;
import io.kodama.feature.search.index.SearchQuery.Condition;
import io.kodama.feature.search.index.SearchQuery.Filter;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.feature.search.index.VerbatimReadings.Part;
import io.kodama.model.FoldedText;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses a search query. Every input is valid: an unknown filter or an invalid date is a word, and
 * an unclosed quote ends at the end. Repeated parts count once. Single use, not thread-safe.
 */
public final class QueryReader {

  private final String text;
  private final ZoneId zone;
  private final LocalDate today;
  private final Set<Phrase> phrases = new LinkedHashSet<>();
  private final Set<Phrase> without = new LinkedHashSet<>();
  private final Set<Filter> filters = new LinkedHashSet<>();
  private final List<Part> parts = new ArrayList<>();
  private int at;

  private QueryReader(String text, ZoneId zone, Instant now) {
    this.text = text;
    this.zone = zone;
    this.today = now.atZone(zone).toLocalDate();
  }

  /**
   * Parses a query.
   *
   * @param zone the time zone for date filters
   */
  public static SearchQuery read(String text, ZoneId zone, Instant now) {
    return new QueryReader(text, zone, now).read();
  }

  private SearchQuery read() {
    while (skipBlanks()) {
      int start = at;
      boolean wanted = !takeMinus();
      if (isQuote(text.charAt(at))) {
        add(start, new Phrase(meant(quoted()), Mode.QUOTED), wanted);
        continue;
      }
      String word = word();
      Filter filter = readFilter(word, wanted);
      if (filter == null) {
        add(start, new Phrase(meant(word), Mode.WORD), wanted);
      } else {
        filters.add(filter);
        parts.add(new Part(start, at, filter, true));
      }
    }
    return new SearchQuery(
        List.copyOf(phrases),
        List.copyOf(without),
        List.copyOf(filters),
        VerbatimReadings.of(text, parts));
  }

  private void add(int start, Phrase phrase, boolean wanted) {
    if (!Pieces.of(phrase.text()).isEmpty()) {
      (wanted ? phrases : without).add(phrase);
    }
    // A pasted text may end in the middle of a quoted word.
    boolean isCutOff = phrase.mode() == Mode.QUOTED && !isQuote(text.charAt(at - 1));
    parts.add(new Part(start, at, null, !wanted || isCutOff));
  }

  private boolean skipBlanks() {
    while (at < text.length() && isBlank(text.charAt(at))) {
      at++;
    }
    return at < text.length();
  }

  /**
   * Consumes a minus that negates the next term. A lone minus and an option such as --force do not
   * negate.
   */
  private boolean takeMinus() {
    boolean is =
        isMinus(text.charAt(at))
            && at + 1 < text.length()
            && !isBlank(text.charAt(at + 1))
            && !isMinus(text.charAt(at + 1));
    if (is) {
      at++;
    }
    return is;
  }

  private String quoted() {
    int start = ++at;
    while (at < text.length() && !isQuote(text.charAt(at))) {
      at++;
    }
    String content = text.substring(start, at);
    at = Math.min(text.length(), at + 1);
    return content;
  }

  /** Reads up to the next space or opening quote. */
  private String word() {
    int start = at;
    while (at < text.length() && !isBlank(text.charAt(at)) && !isQuote(text.charAt(at))) {
      at++;
    }
    return text.substring(start, at);
  }

  /** Reads the filter that a word starts, including a quoted value; null if it starts none. */
  private @Nullable Filter readFilter(String word, boolean wanted) {
    int colon = colon(word);
    if (colon <= 0) {
      return null;
    }
    int afterWord = at;
    String value = word.substring(colon + 1);
    if (value.isEmpty() && at < text.length() && isQuote(text.charAt(at))) {
      value = quoted();
    }
    String name = FoldedText.of(word.substring(0, colon)).text();
    Optional<Condition> condition =
        value.isBlank() ? Optional.empty() : condition(name, value.strip());
    if (condition.isEmpty()) {
      at = afterWord;
    }
    return condition.map(found -> new Filter(found, wanted)).orElse(null);
  }

  private static int colon(String word) {
    int ascii = word.indexOf(':');
    int wide = word.indexOf('：');
    return ascii < 0 || wide < 0 ? Math.max(ascii, wide) : Math.min(ascii, wide);
  }

  private Optional<Condition> condition(String name, String value) {
    return switch (name) {
      case "from" -> Optional.of(new Condition.From(value));
      case "in" -> Optional.of(new Condition.In(value));
      case "before" -> Days.read(value, today).map(day -> new Condition.Before(start(day)));
      case "after" -> Days.read(value, today).map(day -> new Condition.After(start(day)));
      case "has" -> kind(FoldedText.of(value).text()).map(Condition.Has::new);
      default -> Optional.empty();
    };
  }

  private Instant start(LocalDate day) {
    return day.atStartOfDay(zone).toInstant();
  }

  private static Optional<Kind> kind(String word) {
    return switch (word) {
      case "file" -> Optional.of(Kind.FILE);
      case "image" -> Optional.of(Kind.IMAGE);
      case "link" -> Optional.of(Kind.LINK);
      default -> Optional.empty();
    };
  }

  /** Strips brackets, commas and other separators from both ends. */
  private static String meant(String phrase) {
    int start = 0;
    int end = phrase.length();
    while (start < end && !Letters.isMeant(phrase.codePointAt(start))) {
      start += Character.charCount(phrase.codePointAt(start));
    }
    while (end > start && !isEnd(phrase.codePointBefore(end))) {
      end -= Character.charCount(phrase.codePointBefore(end));
    }
    return phrase.substring(start, end);
  }

  /**
   * Half-width voiced sound marks and the emoji variation selector belong to the preceding
   * character.
   */
  private static boolean isEnd(int c) {
    return Letters.isMeant(c) || c == 0xFF9E || c == 0xFF9F || c == 0xFE0F;
  }

  private static boolean isBlank(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.isISOControl(c);
  }

  private static boolean isMinus(char c) {
    return c == '-' || c == '－';
  }

  private static boolean isQuote(char c) {
    return c == '"' || c == '“' || c == '”' || c == '„' || c == '＂';
  }
}
