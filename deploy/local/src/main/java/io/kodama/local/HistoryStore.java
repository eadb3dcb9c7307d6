package io.kodama.local;

/** What keeps the messages of a cluster. */
public enum HistoryStore {
  POSTGRES(0),
  CASSANDRA(1);

  private final int cassandraNodes;

  HistoryStore(int cassandraNodes) {
    this.cassandraNodes = cassandraNodes;
  }

  /** How many it has where nobody says. */
  public int cassandraNodes() {
    return cassandraNodes;
  }
}
