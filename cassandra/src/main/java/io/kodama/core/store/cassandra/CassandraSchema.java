package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Metadata;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.schema.KeyspaceMetadata;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.kodama.core.store.CassandraConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Creates the keyspace and its tables. */
final class CassandraSchema {

  /** Timeout for schema changes and schema metadata queries. */
  static final Duration SCHEMA_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  private static final List<String> TABLES = List.of("messages", "changes", "client_ids");

  private static final int DEFAULT_REPLICATION_FACTOR = 3;

  private CassandraSchema() {}

  /** Creates missing schema objects. Safe to run from several servers concurrently. */
  static void ensureExists(CqlSession session, CqlTemplates cql, CassandraConfig config) {
    Metadata metadata = session.refreshSchema();
    if (metadata.getKeyspace(config.keyspace()).isEmpty()) {
      executeDdl(
          session,
          cql.statement("create_keyspace").replace("{replication}", replication(metadata, config)));
    }
    Optional<KeyspaceMetadata> keyspace = session.refreshSchema().getKeyspace(config.keyspace());
    for (String table : TABLES) {
      if (keyspace.flatMap(found -> found.getTable(table)).isEmpty()) {
        executeDdl(session, cql.statement("create_" + table));
      }
    }
    if (keyspace
        .flatMap(found -> found.getTable("messages"))
        .filter(table -> table.getColumn("details").isEmpty())
        .isPresent()) {
      executeDdl(session, cql.statement("add_details"));
    }
    awaitPreparable(session, cql.statement("changes"));
    awaitPreparable(session, cql.statement("run"));
    awaitPreparable(session, cql.statement("answers"));
  }

  /**
   * Waits until a statement can be prepared. A node may list a newly created table shortly before
   * it can be used.
   */
  private static void awaitPreparable(CqlSession session, String query) {
    long deadline = System.nanoTime() + SCHEMA_TIMEOUT.toNanos();
    boolean isPrepared = false;
    while (!isPrepared) {
      try {
        session.prepare(query);
        isPrepared = true;
      } catch (InvalidQueryException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
      }
    }
  }

  /** Executes a schema change with a longer timeout, because it must reach all nodes. */
  private static void executeDdl(CqlSession session, String statement) {
    session.execute(SimpleStatement.newInstance(statement).setTimeout(SCHEMA_TIMEOUT));
  }

  private static String replication(Metadata metadata, CassandraConfig config) {
    Map<String, Integer> replicationFactors =
        config.replicationFactor().isEmpty()
            ? defaultReplication(metadata, config)
            : config.replicationFactor();
    return replicationFactors.entrySet().stream()
        .map(entry -> ", '%s': %d".formatted(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining("", "{'class': 'NetworkTopologyStrategy'", "}"));
  }

  /** Returns the default replication. Configured nodes count even if they are not up yet. */
  private static Map<String, Integer> defaultReplication(
      Metadata metadata, CassandraConfig config) {
    boolean isSingleNode = metadata.getNodes().size() == 1 && config.nodes().size() == 1;
    String datacenter =
        config
            .datacenter()
            .orElseGet(
                () ->
                    metadata.getNodes().values().stream()
                        .map(Node::getDatacenter)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow(
                            () ->
                                new IllegalStateException(
                                    "no Cassandra node reports its data center")));
    return Map.of(datacenter, isSingleNode ? 1 : DEFAULT_REPLICATION_FACTOR);
  }
}
