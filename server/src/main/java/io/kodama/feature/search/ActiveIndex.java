package io.kodama.feature.search;

import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.HitReply;
import io.kodama.feature.search.index.HitSource;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.Requester;
import java.io.IOException;

/**
 * The local index, for the queries of one search.
 *
 * @param share admits the queries of this server's users and those that other servers forward
 * @param isComplete whether the index had all messages when the search began
 */
record ActiveIndex(IndexGeneration generation, FairShare share, boolean isComplete)
    implements HitSource {

  SearchIndex index() {
    return generation.index();
  }

  @Override
  public HitReply find(HitQuery query) throws IOException {
    // Only close matches include the text of files.
    boolean lacksFiles =
        query.close() != null
            && generation.indexer().lacksFilesIn(query.selections().getFirst().rooms());
    Cancellation.current().throwIfCancelled();
    try (var _ = share.acquire(Requester.current().owner())) {
      return query.runOn(index(), isComplete && !lacksFiles);
    }
  }
}
