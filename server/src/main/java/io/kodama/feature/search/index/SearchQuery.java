package io.kodama.feature.search.index;

import io.kodama.model.Message;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A parsed query. A message matches if it satisfies all phrases, exclusions and filters, or if it
 * matches one of the verbatim readings.
 *
 * @param phrases what the message must contain
 * @param without what it must not contain
 * @param verbatim readings of the query as pasted text, in which {@code -}, quotes and {@code
 *     name:} are ordinary characters
 */
public record SearchQuery(
    List<Phrase> phrases, List<Phrase> without, List<Filter> filters, List<SearchQuery> verbatim) {

  public SearchQuery {
    phrases = List.copyOf(phrases);
    without = List.copyOf(without);
    filters = List.copyOf(filters);
    verbatim = List.copyOf(verbatim);
  }

  /** Returns this query, followed by its verbatim readings. */
  public List<SearchQuery> readings() {
    return Stream.concat(Stream.of(this), verbatim.stream()).toList();
  }

  /** Whether there is nothing to look for. */
  public boolean isEmpty() {
    return phrases.isEmpty() && without.isEmpty() && filters.isEmpty();
  }

  /**
   * @param wanted false: it must not be true
   */
  public record Filter(Condition condition, boolean wanted) {}

  /** What may be true of a message besides its words. */
  public sealed interface Condition {

    /** Somebody of this name wrote it. */
    record From(String name) implements Condition {}

    /** It stands in a room of this name. */
    record In(String name) implements Condition {}

    /** It was written before this moment. */
    record Before(Instant end) implements Condition {}

    /** It was written at this moment or later. */
    record After(Instant start) implements Condition {}

    /** It has something of this kind. */
    record Has(Kind kind) implements Condition {}
  }

  /** What a message may have. */
  public enum Kind {
    FILE,
    IMAGE,
    LINK;

    private static final Pattern URL = Pattern.compile("(?i)\\bhttps?://[^\\s/]");

    /** Returns what a message has. */
    public static Set<Kind> of(Message message) {
      Set<Kind> kinds = EnumSet.noneOf(Kind.class);
      if (!message.files().isEmpty()) {
        kinds.add(FILE);
      }
      if (message.files().stream().anyMatch(file -> file.contentType().startsWith("image/"))) {
        kinds.add(IMAGE);
      }
      if (URL.matcher(message.content()).find()) {
        kinds.add(LINK);
      }
      return kinds;
    }
  }
}
