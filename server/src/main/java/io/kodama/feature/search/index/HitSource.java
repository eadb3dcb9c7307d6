package io.kodama.feature.search.index;

import io.kodama.feature.search.index.SearchIndex.Hit;
import java.io.IOException;
import java.util.List;

/** The index that one search reads, on this server or another. Blocking; not thread-safe. */
public interface HitSource {

  List<Hit> find(HitQuery query) throws IOException;

  /** Returns false if the hits so far came from an index that may lack messages. */
  boolean isComplete();
}
