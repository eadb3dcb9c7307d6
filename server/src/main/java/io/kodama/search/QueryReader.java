package io.kodama.search;

import io.kodama.message.FoldedText;
import io.kodama.search.SearchQuery.Condition;
import io.kodama.search.SearchQuery.Filter;
import io.kodama.search.SearchQuery.Kind;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads what people type. Everything means something: a filter that does not exist, or a day that
 * is none, is a word, and a quote that is not closed ends at the end. Repeated parts count once.
 * One use, one thread.
 */
public final class QueryReader {

  private final String text;
  private final ZoneId zone;
  private final LocalDate today;
  private final Set<Phrase> phrases = new LinkedHashSet<>();
  private final Set<Phrase> without = new LinkedHashSet<>();
  private final Set<Filter> filters = new LinkedHashSet<>();
  private int at;

  private QueryReader(String text, ZoneId zone, Instant now) {
    this.text = text;
    this.zone = zone;
    this.today = now.atZone(zone).toLocalDate();
  }

  /**
   * @param zone in which days begin and end
   */
  public static SearchQuery read(String text, ZoneId zone, Instant now) {
    return new QueryReader(text, zone, now).read();
  }

  private SearchQuery read() {
    while (skipBlanks()) {
      boolean wanted = !takeMinus();
      if (isQuote(text.charAt(at))) {
        add(new Phrase(meant(quoted()), true), wanted);
      } else {
        String word = word();
        if (!readFilter(word, wanted)) {
          add(new Phrase(meant(word), false), wanted);
        }
      }
    }
    return new SearchQuery(List.copyOf(phrases), List.copyOf(without), List.copyOf(filters));
  }

  private void add(Phrase phrase, boolean wanted) {
    if (!phrase.text().isEmpty()) {
      (wanted ? phrases : without).add(phrase);
    }
  }

  private boolean skipBlanks() {
    while (at < text.length() && isBlank(text.charAt(at))) {
      at++;
    }
    return at < text.length();
  }

  /** A minus counts before something, not alone. */
  private boolean takeMinus() {
    boolean is =
        (text.charAt(at) == '-' || text.charAt(at) == '－')
            && at + 1 < text.length()
            && !isBlank(text.charAt(at + 1));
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
    return text.substring(start, Math.min(text.length(), at++));
  }

  /** Up to the next blank, or to a quote that begins a phrase of its own. */
  private String word() {
    int start = at;
    while (at < text.length() && !isBlank(text.charAt(at)) && !isQuote(text.charAt(at))) {
      at++;
    }
    return text.substring(start, at);
  }

  /** Whether a word began a filter; its value is read too. */
  private boolean readFilter(String word, boolean wanted) {
    int colon = colon(word);
    if (colon <= 0) {
      return false;
    }
    int afterWord = at;
    String value = word.substring(colon + 1);
    if (value.isEmpty() && at < text.length() && isQuote(text.charAt(at))) {
      value = quoted();
    }
    String name = FoldedText.of(word.substring(0, colon)).text();
    Optional<Condition> condition =
        value.isBlank() ? Optional.empty() : condition(name, value.strip());
    condition.ifPresent(found -> filters.add(new Filter(found, wanted)));
    if (condition.isEmpty()) {
      at = afterWord;
    }
    return condition.isPresent();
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

  /** Without brackets, commas and the like at its ends. */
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
   * Sound marks of half width, and what selects the look of an emoji, belong to what they follow.
   */
  private static boolean isEnd(int c) {
    return Letters.isMeant(c) || c == 0xFF9E || c == 0xFF9F || c == 0xFE0F;
  }

  private static boolean isBlank(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.isISOControl(c);
  }

  private static boolean isQuote(char c) {
    return c == '"' || c == '“' || c == '”' || c == '„' || c == '＂';
  }
}
