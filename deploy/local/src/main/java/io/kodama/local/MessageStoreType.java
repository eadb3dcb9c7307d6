package io.kodama.local;

/** The database that stores a cluster's messages. */
public enum MessageStoreType {
  POSTGRES(0),
  CASSANDRA(1);

  private final int cassandraNodes;

  MessageStoreType(int cassandraNodes) {
    this.cassandraNodes = cassandraNodes;
  }

  /** Returns the default number of Cassandra nodes. */
  public int defaultCassandraNodes() {
    return cassandraNodes;
  }
}
