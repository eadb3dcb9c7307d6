package io.kodama.feature.search;

import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageSize;
import io.kodama.feature.search.SearchFilterResolver.Interpretation;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.HitSource;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.Phrase.SearchableText;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.SearchIndex.Hit;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.SecondaryTexts;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.TimeCursor;
import io.kodama.platform.db.UnknownCursorException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Searches messages for a user. The index only supplies candidates. Results are read from the store
 * and filtered by the user's current room memberships. Thread-safe and blocking.
 */
public record SearchService(SearchStore store, Indexes indexes) {

  /** Supplies the index to query. */
  public interface Indexes {
    HitSource activeIndex() throws IOException;

    default void onReadFailure(IOException failure) {}
  }

  /** Extra candidates per round, because some have changed since they were indexed. */
  private static final int EXTRA_CANDIDATES = 5;

  /** After this many rounds a short page is returned, and the next page continues from there. */
  private static final int MAX_ROUNDS = 10;

  /** Returns a service that also searches the public channels that the user may preview. */
  SearchService withPreviews() {
    return new SearchService(store.withPreviews(), indexes);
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
  public record SearchResult(Message message, String cursor, List<Span> matches) {}

  /**
   * @param nextCursor null if there are no more results
   * @param isComplete false while the index is being built and messages may be missing
   */
  public record Page(List<SearchResult> found, @Nullable String nextCursor, boolean isComplete) {}

  /**
   * Returns one page of results, of at most {@link MessagePageLimit#MAX_BYTES}.
   *
   * @param cursor from the previous page, or null for the first
   * @throws IOException if the index cannot be read
   */
  public Page search(
      UserId reader, SearchQuery query, Order order, @Nullable String cursor, int limit)
      throws IOException {
    List<Interpretation> interpretations = SearchFilterResolver.resolve(store, reader, query);
    if (interpretations.isEmpty()) {
      return new Page(List.of(), null, true);
    }
    List<Criteria> selections = interpretations.stream().map(Interpretation::selection).toList();
    HitSource active = indexes.activeIndex();
    HitPager pager =
        order == Order.NEWEST
            ? new NewestFirstPager(active, selections, cursor)
            : new RelevancePager(active, selections, cursor);
    Map<MessageId, SearchResult> results = new LinkedHashMap<>();
    String last = null;
    int bytes = 0;
    for (int round = 0; round < MAX_ROUNDS; round++) {
      List<Hit> hits = readHits(pager, limit + EXTRA_CANDIDATES);

      Map<MessageId, String> cursors = new HashMap<>();
      for (Hit hit : hits) {
        last = pager.cursorAfter(hit);
        cursors.put(hit.messageId(), last);
      }
      for (var batch : ReadBudget.batches(hits, part -> load(reader, part))) {
        for (Message message : batch.result()) {
          // Null if another message has this position, because the store was restored from a
          // backup.
          String after = cursors.get(message.messageId());
          Optional<List<Span>> spans = matches(message, interpretations);
          if (after == null || spans.isEmpty() || results.containsKey(message.messageId())) {
            continue;
          }
          bytes += MessageSize.forClient(message);
          if (results.size() == limit
              || (bytes > MessagePageLimit.MAX_BYTES && !results.isEmpty())) {
            List<SearchResult> full = List.copyOf(results.values());
            return new Page(full, full.getLast().cursor(), active.isComplete());
          }
          results.put(message.messageId(), new SearchResult(message, after, spans.get()));
        }
      }
      if (hits.size() < limit + EXTRA_CANDIDATES) {
        return new Page(List.copyOf(results.values()), null, active.isComplete());
      }
    }
    return new Page(List.copyOf(results.values()), last, active.isComplete());
  }

  private List<Hit> readHits(HitPager pager, int count) throws IOException {
    try {
      return pager.next(count);
    } catch (IOException e) {
      indexes.onReadFailure(e);
      throw e;
    }
  }

  private List<Message> load(UserId reader, List<Hit> hits) {
    return store.findVisible(
        reader, hits.stream().map(hit -> new MessagePosition(hit.roomId(), hit.seq())).toList());
  }

  /**
   * Returns the matches of the first interpretation of the query that a message satisfies, or empty
   * if there is none.
   */
  private static Optional<List<Span>> matches(
      Message message, List<Interpretation> interpretations) {
    if (message.isDeleted()) {
      return Optional.empty();
    }
    SearchableText content = new SearchableText(message.content());
    List<SearchableText> secondary =
        SecondaryTexts.of(message).stream().map(SearchableText::new).toList();
    return interpretations.stream()
        .filter(interpretation -> interpretation.selection().matchesFilters(message))
        .flatMap(interpretation -> matches(content, secondary, interpretation.query()).stream())
        .findFirst();
  }

  private static Optional<List<Span>> matches(
      SearchableText content, List<SearchableText> secondary, SearchQuery query) {
    for (Phrase phrase : query.without()) {
      if (!phrase.findAsTyped(content).isEmpty()
          || secondary.stream().anyMatch(text -> !phrase.findAsTyped(text).isEmpty())) {
        return Optional.empty();
      }
    }
    List<Span> spans = new ArrayList<>();
    for (Phrase phrase : query.phrases()) {
      List<Span> occurrences = phrase.findIn(content);
      if (occurrences.isEmpty() && !occursIn(phrase, secondary)) {
        return Optional.empty();
      }
      spans.addAll(occurrences);
    }
    return Optional.of(mergeSpans(spans));
  }

  private static boolean occursIn(Phrase phrase, List<SearchableText> secondary) {
    return secondary.stream().anyMatch(text -> !phrase.findIn(text).isEmpty());
  }

  /** Sorts spans and merges overlapping ones. */
  private static List<Span> mergeSpans(List<Span> spans) {
    List<Span> merged = new ArrayList<>();
    spans.stream()
        .sorted((a, b) -> Integer.compare(a.from(), b.from()))
        .forEach(
            span -> {
              Span last = merged.isEmpty() ? null : merged.getLast();
              if (last != null && span.from() < last.to()) {
                merged.set(
                    merged.size() - 1, new Span(last.from(), Math.max(last.to(), span.to())));
              } else {
                merged.add(span);
              }
            });
    return List.copyOf(merged);
  }

  /** Iterates over the index's hits in batches. */
  private interface HitPager {
    List<Hit> next(int count) throws IOException;

    /** Returns the cursor that continues after a hit of the latest batch. */
    String cursorAfter(Hit hit);
  }

  private static final class NewestFirstPager implements HitPager {
    private final HitSource index;
    private final List<Criteria> selections;
    private TimeCursor before;

    NewestFirstPager(HitSource index, List<Criteria> selections, @Nullable String cursor) {
      this.index = index;
      this.selections = selections;
      this.before = TimeCursor.parse(cursor);
    }

    @Override
    public List<Hit> next(int count) throws IOException {
      List<Hit> hits = index.find(HitQuery.newest(selections, before, count));
      if (!hits.isEmpty()) {
        before = positionOf(hits.getLast());
      }
      return hits;
    }

    @Override
    public String cursorAfter(Hit hit) {
      return positionOf(hit).encode();
    }

    private static TimeCursor positionOf(Hit hit) {
      return new TimeCursor(hit.messageId().value(), hit.millis());
    }
  }

  /**
   * Its cursor consists of the newest message of the first page and the number of hits examined.
   */
  private static final class RelevancePager implements HitPager {
    private static final char SEPARATOR = '-';

    private final HitSource index;
    private final List<Criteria> selections;
    private @Nullable MessageId upTo;
    private int skip;
    private int examined;

    RelevancePager(HitSource index, List<Criteria> selections, @Nullable String cursor) {
      this.index = index;
      this.selections = selections;
      if (cursor != null) {
        int separator = cursor.indexOf(SEPARATOR);
        if (separator < 0) {
          throw new UnknownCursorException();
        }
        upTo = parseMessageId(cursor.substring(0, separator));
        skip = parseOffset(cursor.substring(separator + 1));
        examined = skip;
      }
    }

    @Override
    public List<Hit> next(int count) throws IOException {
      MessageId end = upTo;
      if (end == null) {
        List<Hit> newest =
            index.find(HitQuery.highestIds(selections, new MessageId(Long.MAX_VALUE), 1));
        if (newest.isEmpty()) {
          return List.of();
        }
        end = newest.getFirst().messageId();
        upTo = end;
      }
      List<Hit> hits = index.find(HitQuery.best(selections, end, skip, count));
      skip += hits.size();
      return hits;
    }

    @Override
    public String cursorAfter(Hit hit) {
      examined++;
      return String.valueOf(upTo) + SEPARATOR + examined;
    }
  }

  private static MessageId parseMessageId(String cursor) {
    return MessageId.parse(cursor).orElseThrow(UnknownCursorException::new);
  }

  private static int parseOffset(String text) {
    try {
      return Math.clamp(Integer.parseInt(text), 0, Integer.MAX_VALUE);
    } catch (NumberFormatException e) {
      throw new UnknownCursorException();
    }
  }
}
