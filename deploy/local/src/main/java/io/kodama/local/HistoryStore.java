package io.kodama.local;

/** The database that stores a cluster's messages. */
public enum HistoryStore {
  POSTGRES(0),
  CASSANDRA(1);

  private final int cassandraNodes;

  HistoryStore(int cassandraNodes) {
    this.cassandraNodes = cassandraNodes;
  }

  /** Returns the default number of Cassandra nodes. */
  public int cassandraNodes() {
    return cassandraNodes;
  }
}
