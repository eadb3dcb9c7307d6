package io.kodama.feature.search;

import io.kodama.core.store.MessagePlace;
import io.kodama.feature.search.Indexes.Answering;
import io.kodama.feature.search.Selector.Reading;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.Phrase.Said;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchIndex.Hit;
import io.kodama.feature.search.index.SearchIndex.Selection;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.model.Attachment;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.UserId;
import io.kodama.platform.db.UnknownCursorException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Searches messages for a user. The index only supplies candidates. Results are read from the store
 * and filtered by the user's current room memberships. Thread-safe and blocking.
 */
public final class Finder {

  /** Extra candidates per round, because some have changed since they were indexed. */
  private static final int SPARE = 5;

  /** After this many rounds a short page is returned, and the next page continues from there. */
  private static final int ROUNDS = 10;

  private final SearchStore store;
  private final Supplier<Answering> indexes;

  /**
   * @param indexes supplies the index to query
   */
  public Finder(SearchStore store, Supplier<Answering> indexes) {
    this.store = store;
    this.indexes = indexes;
  }

  /** The sort order. */
  public enum Order {
    NEWEST,
    BEST
  }

  /**
   * @param cursor continues after this result
   * @param matches the matching ranges of the text in ascending order; empty if only a file name
   *     matches
   */
  public record Found(Message message, String cursor, List<Span> matches) {}

  /**
   * @param nextCursor null if there are no more results
   * @param isComplete false while the index is being built and messages may be missing
   */
  public record Page(List<Found> found, @Nullable String nextCursor, boolean isComplete) {}

  /**
   * Returns one page of results.
   *
   * @param cursor from the previous page, or null for the first
   * @throws IOException if the index cannot be read
   */
  public Page find(
      UserId reader, SearchQuery query, Order order, @Nullable String cursor, int limit)
      throws IOException {
    List<Reading> readings = Selector.readings(store, reader, query);
    if (readings.isEmpty()) {
      return new Page(List.of(), null, true);
    }
    List<Selection> selections = readings.stream().map(Reading::selection).toList();
    Answering answering = indexes.get();
    Pages pages =
        order == Order.NEWEST
            ? new NewestPages(answering.index(), selections, cursor)
            : new BestPages(answering.index(), selections, cursor);
    Map<MessageId, Found> found = new LinkedHashMap<>();
    String last = null;
    for (int round = 0; round < ROUNDS && found.size() <= limit; round++) {
      List<Hit> hits = pages.next(limit + SPARE);
      if (hits.isEmpty()) {
        return new Page(List.copyOf(found.values()), null, answering.isComplete());
      }
      Map<MessageId, String> cursors = new HashMap<>();
      for (Hit hit : hits) {
        last = pages.after(hit);
        cursors.put(hit.messageId(), last);
      }
      for (Found each : look(reader, readings, hits, cursors)) {
        found.putIfAbsent(each.message().messageId(), each);
      }
    }
    List<Found> page = new ArrayList<>(found.values());
    if (page.size() <= limit) {
      return new Page(page, last, answering.isComplete());
    }
    List<Found> full = page.subList(0, limit);
    return new Page(List.copyOf(full), full.getLast().cursor(), answering.isComplete());
  }

  private List<Found> look(
      UserId reader, List<Reading> readings, List<Hit> hits, Map<MessageId, String> cursors) {
    List<MessagePlace> places =
        hits.stream().map(hit -> new MessagePlace(hit.roomId(), hit.seq())).toList();
    List<Found> found = new ArrayList<>();
    for (Message message : store.visible(reader, places)) {
      String cursor = cursors.get(message.messageId());
      if (cursor
          != null) { // otherwise another message has this position, because the store was restored
                     // from a backup
        matches(message, readings).ifPresent(spans -> found.add(new Found(message, cursor, spans)));
      }
    }
    return found;
  }

  /**
   * Returns the matches of the first interpretation of the query that a message satisfies, or empty
   * if there is none.
   */
  private static Optional<List<Span>> matches(Message message, List<Reading> readings) {
    if (message.isDeleted()) {
      return Optional.empty();
    }
    Said content = new Said(message.content());
    List<Said> files = message.files().stream().map(Attachment::name).map(Said::new).toList();
    return readings.stream()
        .filter(reading -> reading.selection().admits(message))
        .flatMap(reading -> matches(content, files, reading.query()).stream())
        .findFirst();
  }

  private static Optional<List<Span>> matches(Said content, List<Said> files, SearchQuery query) {
    for (Phrase phrase : query.without()) {
      if (!phrase.in(content).isEmpty() || isIn(phrase, files)) {
        return Optional.empty();
      }
    }
    List<Span> spans = new ArrayList<>();
    for (Phrase phrase : query.phrases()) {
      List<Span> said = phrase.in(content);
      if (said.isEmpty() && !isIn(phrase, files)) {
        return Optional.empty();
      }
      spans.addAll(said);
    }
    return Optional.of(joined(spans));
  }

  private static boolean isIn(Phrase phrase, List<Said> files) {
    return files.stream().anyMatch(name -> !phrase.in(name).isEmpty());
  }

  /** Sorts spans and merges overlapping ones. */
  private static List<Span> joined(List<Span> spans) {
    List<Span> joined = new ArrayList<>();
    spans.stream()
        .sorted((a, b) -> Integer.compare(a.from(), b.from()))
        .forEach(
            span -> {
              Span last = joined.isEmpty() ? null : joined.getLast();
              if (last != null && span.from() < last.to()) {
                joined.set(
                    joined.size() - 1, new Span(last.from(), Math.max(last.to(), span.to())));
              } else {
                joined.add(span);
              }
            });
    return List.copyOf(joined);
  }

  /** Iterates over the index's hits in batches. */
  private interface Pages {
    List<Hit> next(int count) throws IOException;

    /** Returns the cursor that continues after a hit of the latest batch. */
    String after(Hit hit);
  }

  private static final class NewestPages implements Pages {
    private final SearchIndex index;
    private final List<Selection> selections;
    private MessageId before;

    NewestPages(SearchIndex index, List<Selection> selections, @Nullable String cursor) {
      this.index = index;
      this.selections = selections;
      this.before = cursor == null ? new MessageId(Long.MAX_VALUE) : id(cursor);
    }

    @Override
    public List<Hit> next(int count) throws IOException {
      List<Hit> hits = index.newest(selections, before, count);
      if (!hits.isEmpty()) {
        before = hits.getLast().messageId();
      }
      return hits;
    }

    @Override
    public String after(Hit hit) {
      return hit.messageId().toString();
    }
  }

  /**
   * Its cursor consists of the newest message of the first page and the number of hits examined.
   */
  private static final class BestPages implements Pages {
    private static final char BETWEEN = '-';

    private final SearchIndex index;
    private final List<Selection> selections;
    private @Nullable MessageId upTo;
    private int skip;
    private int passed;

    BestPages(SearchIndex index, List<Selection> selections, @Nullable String cursor) {
      this.index = index;
      this.selections = selections;
      if (cursor != null) {
        int between = cursor.indexOf(BETWEEN);
        if (between < 0) {
          throw new UnknownCursorException();
        }
        upTo = id(cursor.substring(0, between));
        skip = number(cursor.substring(between + 1));
        passed = skip;
      }
    }

    @Override
    public List<Hit> next(int count) throws IOException {
      MessageId end = upTo;
      if (end == null) {
        List<Hit> newest = index.newest(selections, new MessageId(Long.MAX_VALUE), 1);
        if (newest.isEmpty()) {
          return List.of();
        }
        end = newest.getFirst().messageId();
        upTo = end;
      }
      List<Hit> hits = index.best(selections, end, skip, count);
      skip += hits.size();
      return hits;
    }

    @Override
    public String after(Hit hit) {
      passed++;
      return String.valueOf(upTo) + BETWEEN + passed;
    }
  }

  private static MessageId id(String cursor) {
    return MessageId.parse(cursor).orElseThrow(UnknownCursorException::new);
  }

  private static int number(String text) {
    try {
      return Math.clamp(Integer.parseInt(text), 0, Integer.MAX_VALUE);
    } catch (NumberFormatException e) {
      throw new UnknownCursorException();
    }
  }
}
