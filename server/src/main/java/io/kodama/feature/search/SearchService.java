package io.kodama.feature.search;

import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.store.MessageSize;
import io.kodama.feature.search.CloseMatchVerifier.CloseMatch;
import io.kodama.feature.search.SearchFilterResolver.Interpretation;
import io.kodama.feature.search.index.AuthorName;
import io.kodama.feature.search.index.CloseHits;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.HitReply;
import io.kodama.feature.search.index.HitSource;
import io.kodama.feature.search.index.QueryNames;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.SearchIndex.Hit;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ReadBudget;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

  private static final int MAX_CLOSE_MATCHES = 50;

  /** With this many exact matches and a further page, only the text of files adds anything. */
  private static final int ENOUGH_MATCHES = 10;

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
   * @param isComplete false while the index is being built or lags, and messages may be missing
   */
  public record Page(List<SearchResult> found, @Nullable String nextCursor, boolean isComplete) {
    static final Page EMPTY = new Page(List.of(), null, true);
  }

  /**
   * @param threads the first messages of the threads of the replies in both lists
   */
  record ClosePage(
      Page exact, List<CloseMatch> close, List<CloseMatch> threads, boolean isComplete) {

    /** Returns the nearby messages that the close matches depend on. */
    List<CloseMatch> context() {
      return close.stream()
          .flatMap(match -> Stream.ofNullable(match.context()))
          .distinct()
          .toList();
    }
  }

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
    return interpretations.isEmpty()
        ? Page.EMPTY
        : findExact(
            new ResultLoader(store, reader, false),
            interpretations,
            indexes.activeIndex(),
            order,
            cursor,
            limit);
  }

  /** Like {@link #search}. The first page also has the close matches, whatever the order is. */
  ClosePage searchClose(
      UserId reader,
      SearchQuery query,
      Order order,
      @Nullable String cursor,
      boolean isFirst,
      int limit)
      throws IOException {
    List<Interpretation> interpretations = SearchFilterResolver.resolve(store, reader, query);
    if (interpretations.isEmpty()) {
      return new ClosePage(Page.EMPTY, List.of(), List.of(), true);
    }
    HitSource index = indexes.activeIndex();
    ResultLoader loader = new ResultLoader(store, reader, true);
    Page exact = findExact(loader, interpretations, index, order, cursor, limit);
    Interpretation parsed = interpretations.getFirst();
    int wanted = Math.min(limit, MAX_CLOSE_MATCHES);
    HitReply reply =
        isFirst && canMatchClosely(query, parsed)
            ? findCloseCandidates(reader, index, parsed, exact, wanted)
            : new HitReply(List.of(), true, CloseHits.NONE);
    CloseHits candidates = Objects.requireNonNullElse(reply.close(), CloseHits.NONE);
    var verifier = new CloseMatchVerifier(parsed, interpretations, candidates.highlights());
    var finder = new CloseMatchFinder(loader, store.fileTexts(), verifier);
    List<CloseMatch> matches = finder.findMatches(candidates.hits(), wanted);
    List<CloseMatch> threads = finder.findThreads(messagesOf(exact, matches));
    boolean isComplete = reply.close() != null && reply.complete() && index.isComplete();
    return new ClosePage(exact, matches, threads, isComplete);
  }

  /** Close matches need words, and filters that can match as they were typed. */
  private static boolean canMatchClosely(SearchQuery query, Interpretation first) {
    return first.query().equals(query) && !query.phrases().isEmpty();
  }

  private HitReply findCloseCandidates(
      UserId reader, HitSource index, Interpretation parsed, Page exact, int wanted)
      throws IOException {
    boolean filesOnly = exact.nextCursor() != null && exact.found().size() >= ENOUGH_MATCHES;
    Set<MessageId> known =
        exact.found().stream()
            .map(found -> found.message().messageId())
            .collect(Collectors.toSet());
    List<AuthorName> names =
        filesOnly
            ? List.of()
            : QueryNames.find(
                parsed.selection().phrases(), words -> store.findUsersByNameWords(reader, words));
    HitQuery close =
        HitQuery.close(
            parsed.selection(),
            new HitQuery.Close(filesOnly, known, names),
            wanted + EXTRA_CANDIDATES);
    return read(() -> index.find(close));
  }

  private static Stream<Message> messagesOf(Page exact, List<CloseMatch> close) {
    return Stream.concat(
        exact.found().stream().map(SearchResult::message), close.stream().map(CloseMatch::message));
  }

  private Page findExact(
      ResultLoader loader,
      List<Interpretation> interpretations,
      HitSource active,
      Order order,
      @Nullable String cursor,
      int limit)
      throws IOException {
    List<Criteria> selections = interpretations.stream().map(Interpretation::selection).toList();
    HitPager pager =
        order == Order.NEWEST
            ? new HitPager.NewestFirst(active, selections, cursor)
            : new HitPager.ByRelevance(active, selections, cursor);
    Map<MessageId, SearchResult> results = new LinkedHashMap<>();
    String last = null;
    int bytes = 0;
    for (int round = 0; round < MAX_ROUNDS; round++) {
      List<Hit> hits = read(() -> pager.next(limit + EXTRA_CANDIDATES));

      Map<MessageId, String> cursors = new HashMap<>();
      for (Hit hit : hits) {
        last = pager.cursorAfter(hit);
        cursors.put(hit.messageId(), last);
      }
      for (var batch : ReadBudget.batches(hits, loader::loadHits)) {
        for (Message message : batch.result()) {
          // Null if another message has this position, because the store was restored from a
          // backup.
          String after = cursors.get(message.messageId());
          Optional<List<Span>> spans = new ExactMatcher(message).match(interpretations);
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

  private interface IndexRead<T> {
    T run() throws IOException;
  }

  private <T> T read(IndexRead<T> read) throws IOException {
    try {
      return read.run();
    } catch (IOException e) {
      indexes.onReadFailure(e);
      throw e;
    }
  }
}
