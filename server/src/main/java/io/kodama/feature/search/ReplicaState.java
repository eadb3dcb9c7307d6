package io.kodama.feature.search;

/** The state of one server's search index. */
enum ReplicaState {
  COMPLETE,
  BUILDING,
  /** Cannot be opened or written, and does not count towards {@code search.replicas}. */
  FAILED
}
