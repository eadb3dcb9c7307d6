package io.kodama.feature.search;

import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.HeapShare;
import java.time.Duration;

/**
 * Divides search capacity among users. A request mostly waits for the database or another server,
 * so more requests run at a time than queries of the index, which need a core each.
 */
final class SearchLimits {

  static final Duration DEADLINE = Duration.ofSeconds(10);

  static final int RUNNING_PER_USER = 2;
  static final int WAITING_PER_USER = 16;

  private static final int WAITING = 256;
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  /** A page of candidates and its response. */
  private static final long BYTES_PER_REQUEST = 1 << 20;

  /** Close matches take about one bit per message for each common word. */
  private static final long BYTES_PER_QUERY = 4 << 20;

  private SearchLimits() {}

  static FairShare forRequests() {
    int running = Math.clamp(HeapShare.SEARCH_QUERIES.count(BYTES_PER_REQUEST), 4, 32);
    return new FairShare(
        "searches", new Limits(running, RUNNING_PER_USER, WAITING, WAITING_PER_USER, MAX_WAIT));
  }

  static FairShare forQueries() {
    int perUser = queriesPerUser();
    return new FairShare(
        "searches", new Limits(2 * perUser, perUser, WAITING, WAITING_PER_USER, MAX_WAIT));
  }

  /** Returns half of what the cores and the heap allow. */
  static int queriesPerUser() {
    int cores = Runtime.getRuntime().availableProcessors();
    return Math.max(1, Math.min(cores, HeapShare.SEARCH_QUERIES.count(BYTES_PER_QUERY)) / 2);
  }
}
