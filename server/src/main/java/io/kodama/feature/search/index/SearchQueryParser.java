package io.kodama.feature.search.index;

import io.kodama.feature.search.index.Phrase.Mode;
import io.kodama.feature.search.index.SearchQuery.Condition;
import io.kodama.feature.search.index.SearchQuery.Filter;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.feature.search.index.SearchQuery.State;
import io.kodama.feature.search.index.VerbatimQueries.Part;
import io.kodama.model.FoldedText;
import io.kodama.model.text.SearchCharacters;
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
public final class SearchQueryParser {

  private final String text;
  private final ZoneId zone;
  private final LocalDate today;
  private final Set<Phrase> phrases = new LinkedHashSet<>();
  private final Set<Phrase> excluded = new LinkedHashSet<>();
  private final Set<Filter> filters = new LinkedHashSet<>();
  private final List<Part> parts = new ArrayList<>();
  private int position;

  private SearchQueryParser(String text, ZoneId zone, Instant now) {
    this.text = text;
    this.zone = zone;
    this.today = now.atZone(zone).toLocalDate();
  }

  /**
   * Parses a query.
   *
   * @param zone the time zone for date filters
   */
  public static SearchQuery parse(String text, ZoneId zone, Instant now) {
    return new SearchQueryParser(text, zone, now).parse();
  }

  private SearchQuery parse() {
    while (skipWhitespace()) {
      int start = position;
      boolean included = !consumeMinus();
      if (isQuote(text.charAt(position)) || isBracket(text.charAt(position))) {
        add(start, new Phrase(stripSeparators(readQuoted()), Mode.QUOTED), included);
        continue;
      }
      String word = readWord();
      Filter filter = readFilter(word, included);
      if (filter == null) {
        add(start, new Phrase(stripSeparators(word), Mode.WORD), included);
      } else {
        filters.add(filter);
        parts.add(new Part(start, position, filter, true));
      }
    }
    return new SearchQuery(
        List.copyOf(phrases),
        List.copyOf(excluded),
        List.copyOf(filters),
        VerbatimQueries.of(text, parts));
  }

  private void add(int start, Phrase phrase, boolean included) {
    if (!TextSegmenter.split(phrase.text()).isEmpty()) {
      (included ? phrases : excluded).add(phrase);
    }
    // A pasted text may end in the middle of a quoted word.
    char last = text.charAt(position - 1);
    boolean isCutOff =
        phrase.mode() == Mode.QUOTED
            && !isQuote(last)
            && !(isBracket(last) && isBracket(text.charAt(start)));
    parts.add(new Part(start, position, null, !included || isCutOff));
  }

  private boolean skipWhitespace() {
    while (position < text.length() && isBlank(text.charAt(position))) {
      position++;
    }
    return position < text.length();
  }

  /**
   * Consumes a minus that negates the next term. A lone minus and an option such as --force do not
   * negate.
   */
  private boolean consumeMinus() {
    boolean negates =
        isMinus(text.charAt(position))
            && position + 1 < text.length()
            && !isBlank(text.charAt(position + 1))
            && !isMinus(text.charAt(position + 1));
    if (negates) {
      position++;
    }
    return negates;
  }

  private String readQuoted() {
    boolean isBracketed = isBracket(text.charAt(position));
    int start = ++position;
    while (position < text.length()
        && !isQuote(text.charAt(position))
        && !(isBracketed && isBracket(text.charAt(position)))) {
      position++;
    }
    String content = text.substring(start, position);
    position = Math.min(text.length(), position + 1);
    return content;
  }

  /** Reads up to the next space or opening quote. */
  private String readWord() {
    int start = position;
    while (position < text.length()
        && !isBlank(text.charAt(position))
        && !isQuote(text.charAt(position))) {
      position++;
    }
    return text.substring(start, position);
  }

  /** Reads the filter that a word starts, including a quoted value; null if it starts none. */
  private @Nullable Filter readFilter(String word, boolean included) {
    int colon = indexOfColon(word);
    if (colon <= 0) {
      return null;
    }
    int afterWord = position;
    String value = word.substring(colon + 1);
    if (value.isEmpty() && position < text.length() && isQuote(text.charAt(position))) {
      value = readQuoted();
    }
    String name = FoldedText.of(word.substring(0, colon)).text();
    Optional<Condition> condition =
        value.isBlank() ? Optional.empty() : parseCondition(name, value.strip());
    if (condition.isEmpty()) {
      position = afterWord;
    }
    return condition.map(found -> new Filter(found, included)).orElse(null);
  }

  private static int indexOfColon(String word) {
    int ascii = word.indexOf(':');
    int wide = word.indexOf('：');
    return ascii < 0 || wide < 0 ? Math.max(ascii, wide) : Math.min(ascii, wide);
  }

  private Optional<Condition> parseCondition(String name, String value) {
    return switch (name) {
      case "from" -> Optional.of(new Condition.From(value));
      case "in" -> Optional.of(new Condition.In(value));
      case "before" ->
          SearchDateParser.parse(value, today).map(day -> new Condition.Before(startOfDay(day)));
      case "after" ->
          SearchDateParser.parse(value, today).map(day -> new Condition.After(startOfDay(day)));
      case "is" -> parseState(FoldedText.of(value).text()).map(Condition.Is::new);
      case "has" -> parseKind(FoldedText.of(value).text()).map(Condition.Has::new);
      default -> Optional.empty();
    };
  }

  private Instant startOfDay(LocalDate day) {
    return day.atStartOfDay(zone).toInstant();
  }

  private static Optional<Kind> parseKind(String word) {
    return switch (word) {
      case "file" -> Optional.of(Kind.FILE);
      case "image" -> Optional.of(Kind.IMAGE);
      case "link" -> Optional.of(Kind.LINK);
      default -> Optional.empty();
    };
  }

  private static Optional<State> parseState(String word) {
    return switch (word) {
      case "pinned" -> Optional.of(State.PINNED);
      case "saved" -> Optional.of(State.SAVED);
      case "thread" -> Optional.of(State.THREAD);
      default -> Optional.empty();
    };
  }

  /** Strips brackets, commas and other separators from both ends. */
  private static String stripSeparators(String phrase) {
    int start = 0;
    int end = phrase.length();
    while (start < end && !SearchCharacters.isSearchable(phrase.codePointAt(start))) {
      start += Character.charCount(phrase.codePointAt(start));
    }
    while (end > start && !canEndPhrase(phrase.codePointBefore(end))) {
      end -= Character.charCount(phrase.codePointBefore(end));
    }
    return phrase.substring(start, end);
  }

  /**
   * Half-width voiced sound marks and the emoji variation selector belong to the preceding
   * character.
   */
  private static boolean canEndPhrase(int c) {
    return SearchCharacters.isSearchable(c) || c == 0xFF9E || c == 0xFF9F || c == 0xFE0F;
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

  /** These quotes open a phrase only at the start of a term, because names can contain them. */
  private static boolean isBracket(char c) {
    return "«»「」".indexOf(c) >= 0;
  }
}
