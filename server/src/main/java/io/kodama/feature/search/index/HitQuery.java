package io.kodama.feature.search.index;

import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.SearchIndex.Hit;
import io.kodama.model.MessageId;
import io.kodama.platform.db.TimeCursor;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call of {@link SearchIndex#searchNewest} or {@link SearchIndex#searchByRelevance} as a value,
 * which can be sent to another server.
 */
public record HitQuery(
    List<Criteria> selections,
    boolean byRelevance,
    MessageId bound,
    @Nullable Long boundMillis,
    int skip,
    int limit) {

  public static HitQuery newest(List<Criteria> selections, TimeCursor before, int limit) {
    return new HitQuery(selections, false, new MessageId(before.id()), before.millis(), 0, limit);
  }

  public static HitQuery highestIds(List<Criteria> selections, MessageId before, int limit) {
    return new HitQuery(selections, false, before, null, 0, limit);
  }

  public static HitQuery best(List<Criteria> selections, MessageId upTo, int skip, int limit) {
    return new HitQuery(selections, true, upTo, null, skip, limit);
  }

  public List<Hit> runOn(SearchIndex index) throws IOException {
    return byRelevance
        ? index.searchByRelevance(selections, bound, skip, limit)
        : index.searchNewest(selections, bound, boundMillis, limit);
  }
}
