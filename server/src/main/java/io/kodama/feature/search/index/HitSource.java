package io.kodama.feature.search.index;

import java.io.IOException;

/** The index that one search reads, on this server or another. Blocking; not thread-safe. */
public interface HitSource {

  HitReply find(HitQuery query) throws IOException;

  /** Returns false if the hits so far came from an index that may lack messages. */
  boolean isComplete();
}
