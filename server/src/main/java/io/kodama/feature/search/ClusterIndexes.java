package io.kodama.feature.search;

import io.kodama.feature.search.ReplicaStore.Replica;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.HitReply;
import io.kodama.feature.search.index.HitSource;
import io.kodama.feature.search.relay.SearchRelay;
import io.kodama.feature.search.relay.SearchRelay.Handler;
import io.kodama.platform.runtime.LogThrottle;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the index for a search in a cluster: complete before incomplete, then local before
 * remote. If one fails, the search continues on the next. Thread-safe.
 */
final class ClusterIndexes implements SearchService.Indexes {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterIndexes.class);

  private final SearchIndexManager local;
  private final ReplicaStore replicas;
  private final SearchRelay relay;
  private final LogThrottle failures = new LogThrottle();

  ClusterIndexes(SearchIndexManager local, ReplicaStore replicas, SearchRelay relay) {
    this.local = local;
    this.replicas = replicas;
    this.relay = relay;
  }

  @Override
  public HitSource activeIndex() {
    return new Failover();
  }

  /** Runs a query of this or another server on the local index. */
  HitReply runLocally(HitQuery query) throws IOException {
    HitSource index = local.activeIndex();
    try {
      return index.find(query);
    } catch (IOException e) {
      local.onReadFailure(e);
      throw e;
    }
  }

  private Iterator<Handler> candidates(HitQuery query) {
    List<Replica> others = new ArrayList<>(replicas.listOthers());
    // Spreads users over the indexes, and keeps the pages of a search on one, because scores
    // differ.
    int rooms = query.selections().getFirst().rooms().hashCode();
    Collections.rotate(others, new SplittableRandom(rooms).nextInt());
    Deque<Handler> ordered = new ArrayDeque<>();
    if (local.isOpen()) {
      ordered.add(this::runLocally);
    }
    for (Replica other : others) {
      Handler remote = each -> relay.query(other.instance(), each);
      if (other.isComplete()) {
        ordered.addFirst(remote);
      } else {
        ordered.addLast(remote);
      }
    }
    if (ordered.isEmpty() && local.state() != ReplicaState.FAILED) {
      // All replicas have stopped, and a new index is about to be built.
      ordered.add(_ -> new HitReply(List.of(), false, null));
    }
    return ordered.iterator();
  }

  private final class Failover implements HitSource {
    private @Nullable Handler current;
    private @Nullable Iterator<Handler> remaining;
    private boolean isComplete = true;

    Failover() {
      if (local.state() == ReplicaState.COMPLETE) {
        current = ClusterIndexes.this::runLocally;
      } else {
        local.prioritize();
      }
    }

    @Override
    public HitReply find(HitQuery query) throws IOException {
      Handler index = current == null ? next(query, "no other API server has an index") : current;
      while (true) {
        try {
          HitReply reply = index.run(query);
          current = index;
          isComplete &= reply.complete();
          return reply;
        } catch (IOException e) {
          index = next(query, String.valueOf(e.getMessage()));
        }
      }
    }

    private Handler next(HitQuery query, String failure) throws IOException {
      if (remaining == null) {
        remaining = candidates(query);
      }
      if (remaining.hasNext()) {
        return remaining.next();
      }
      if (failures.isDue()) {
        LOG.warn("Search is unavailable: {}", failure);
      }
      throw new IOException(failure);
    }

    @Override
    public boolean isComplete() {
      return isComplete;
    }
  }
}
