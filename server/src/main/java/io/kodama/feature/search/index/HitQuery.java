package io.kodama.feature.search.index;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.model.MessageId;
import io.kodama.platform.db.TimeCursor;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A search of a {@link SearchIndex} as a value, which can be sent to another server.
 *
 * @param close null unless it is a search for close matches.
 */
public record HitQuery(
    List<Criteria> selections,
    boolean byRelevance,
    MessageId bound,
    @Nullable Long boundMillis,
    int skip,
    int limit,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Close close) {

  /**
   * The scope of a search for close matches.
   *
   * @param filesOnly whether a message needs a match in a file, and must not be an exact candidate
   * @param skipped the messages to omit otherwise
   * @param names null in a query from a server of 0.5.0
   */
  public record Close(
      boolean filesOnly,
      Set<MessageId> skipped,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<AuthorName> names) {}

  public static HitQuery newest(List<Criteria> selections, TimeCursor before, int limit) {
    return new HitQuery(
        selections, false, new MessageId(before.id()), before.millis(), 0, limit, null);
  }

  public static HitQuery highestIds(List<Criteria> selections, MessageId before, int limit) {
    return new HitQuery(selections, false, before, null, 0, limit, null);
  }

  public static HitQuery best(List<Criteria> selections, MessageId upTo, int skip, int limit) {
    return new HitQuery(selections, true, upTo, null, skip, limit, null);
  }

  public static HitQuery close(Criteria criteria, Close close, int limit) {
    return new HitQuery(
        List.of(criteria), false, new MessageId(Long.MAX_VALUE), null, 0, limit, close);
  }

  /**
   * @param isComplete whether the index has all messages
   */
  public HitReply runOn(SearchIndex index, boolean isComplete) throws IOException {
    if (close != null) {
      CloseHits hits = index.searchClose(selections.getFirst(), close, limit);
      return new HitReply(List.of(), isComplete, hits);
    }
    return new HitReply(
        byRelevance
            ? index.searchByRelevance(selections, bound, skip, limit)
            : index.searchNewest(selections, bound, boundMillis, limit),
        isComplete,
        null);
  }
}
