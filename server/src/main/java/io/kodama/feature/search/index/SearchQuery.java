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
 * matches one of the verbatim interpretations.
 *
 * @param phrases the phrases that the message must contain
 * @param without the phrases that it must not contain
 * @param verbatim interpretations of the query as pasted text, in which {@code -}, quotes and
 *     {@code name:} are ordinary characters
 */
public record SearchQuery(
    List<Phrase> phrases, List<Phrase> without, List<Filter> filters, List<SearchQuery> verbatim) {

  public SearchQuery {
    phrases = List.copyOf(phrases);
    without = List.copyOf(without);
    filters = List.copyOf(filters);
    verbatim = List.copyOf(verbatim);
  }

  /** Returns this query, followed by its verbatim interpretations. */
  public List<SearchQuery> interpretations() {
    return Stream.concat(Stream.of(this), verbatim.stream()).toList();
  }

  /** Returns whether the query has no phrases, exclusions or filters. */
  public boolean isEmpty() {
    return phrases.isEmpty() && without.isEmpty() && filters.isEmpty();
  }

  /**
   * A condition or its negation.
   *
   * @param included false if the condition must not hold
   */
  public record Filter(Condition condition, boolean included) {}

  /** A condition on a message other than its text. */
  public sealed interface Condition {

    /** The author has this name. */
    record From(String name) implements Condition {}

    /** The message is in a room with this name. */
    record In(String name) implements Condition {}

    /** The message was sent before this time. */
    record Before(Instant end) implements Condition {}

    /** The message was sent at or after this time. */
    record After(Instant start) implements Condition {}

    /** The message has content of this kind. */
    record Has(Kind kind) implements Condition {}

    /** The message is in this state. */
    record Is(State state) implements Condition {}
  }

  /** The values of the {@code is:} filter. */
  public enum State {
    PINNED,
    /** By the user who searches. */
    SAVED,
    /** A reply, or a message that has one. */
    THREAD
  }

  /** The kinds of content that the {@code has:} filter supports. */
  public enum Kind {
    FILE,
    IMAGE,
    LINK;

    private static final Pattern URL = Pattern.compile("(?i)\\bhttps?://[^\\s/]");

    /** Returns the kinds of content in a message. */
    public static Set<Kind> of(Message message) {
      Set<Kind> kinds = EnumSet.noneOf(Kind.class);
      if (!message.allFiles().isEmpty()) {
        kinds.add(FILE);
      }
      if (message.allFiles().stream().anyMatch(file -> file.contentType().startsWith("image/"))) {
        kinds.add(IMAGE);
      }
      if (URL.matcher(message.content()).find()
          || SecondaryTexts.of(message).stream().anyMatch(URL.asPredicate())) {
        kinds.add(LINK);
      }
      return kinds;
    }
  }
}
