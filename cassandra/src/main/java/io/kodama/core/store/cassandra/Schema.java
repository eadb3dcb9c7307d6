package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Metadata;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.schema.KeyspaceMetadata;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.kodama.platform.config.CassandraConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Creates the keyspace and its tables. */
final class Schema {

  /** Timeout for schema changes and schema metadata queries. */
  static final Duration LONGEST_CHANGE = Duration.ofSeconds(15);

  private static final Duration PAUSE = Duration.ofMillis(100);

  private static final List<String> TABLES = List.of("messages", "changes", "client_ids");

  private static final int USUAL_COPIES = 3;

  private Schema() {}

  /** Creates missing schema objects. Safe to run from several servers concurrently. */
  static void make(CqlSession session, Cql cql, CassandraConfig config) {
    Metadata metadata = session.refreshSchema();
    if (metadata.getKeyspace(config.keyspace()).isEmpty()) {
      change(
          session,
          cql.statement("create_keyspace").replace("{replication}", replication(metadata, config)));
    }
    Optional<KeyspaceMetadata> keyspace = session.refreshSchema().getKeyspace(config.keyspace());
    for (String table : TABLES) {
      if (keyspace.flatMap(found -> found.getTable(table)).isEmpty()) {
        change(session, cql.statement("create_" + table));
      }
    }
    if (keyspace
        .flatMap(found -> found.getTable("messages"))
        .filter(table -> table.getColumn("details").isEmpty())
        .isPresent()) {
      change(session, cql.statement("add_details"));
    }
    awaitUse(session, cql.statement("changes"));
    awaitUse(session, cql.statement("run"));
    awaitUse(session, cql.statement("answers"));
  }

  /**
   * Waits until a statement can be prepared. A node may list a newly created table shortly before
   * it can be used.
   */
  private static void awaitUse(CqlSession session, String question) {
    long deadline = System.nanoTime() + LONGEST_CHANGE.toNanos();
    boolean isKnown = false;
    while (!isKnown) {
      try {
        session.prepare(question);
        isKnown = true;
      } catch (InvalidQueryException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  /** Executes a schema change with a longer timeout, because it must reach all nodes. */
  private static void change(CqlSession session, String statement) {
    session.execute(SimpleStatement.newInstance(statement).setTimeout(LONGEST_CHANGE));
  }

  private static String replication(Metadata metadata, CassandraConfig config) {
    Map<String, Integer> copies =
        config.copies().isEmpty() ? usual(metadata, config) : config.copies();
    return copies.entrySet().stream()
        .map(entry -> ", '%s': %d".formatted(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining("", "{'class': 'NetworkTopologyStrategy'", "}"));
  }

  /** Returns the default replication. Configured nodes count even if they are not up yet. */
  private static Map<String, Integer> usual(Metadata metadata, CassandraConfig config) {
    boolean isAlone = metadata.getNodes().size() == 1 && config.nodes().size() == 1;
    String datacenter =
        config
            .datacenter()
            .orElseGet(
                () ->
                    metadata.getNodes().values().stream()
                        .map(Node::getDatacenter)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("no node names its place")));
    return Map.of(datacenter, isAlone ? 1 : USUAL_COPIES);
  }
}
