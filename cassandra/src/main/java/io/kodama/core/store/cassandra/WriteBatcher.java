package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups writes into batches, ideally by partition, which a node applies as one atomic mutation.
 * Batches are unlogged, because the caller retries on failure, and are limited in size.
 *
 * @param <P> the grouping key
 */
final class WriteBatcher<P> {

  private static final int MAX_WRITES = 100;
  private static final int MAX_CHARACTERS = 100_000;

  private static final class Batch {
    private final List<BatchableStatement<?>> writes = new ArrayList<>();
    private int characters;

    private boolean fits(int more) {
      return writes.size() < MAX_WRITES && characters + more <= MAX_CHARACTERS;
    }

    private Statement<?> statement() {
      return writes.size() == 1
          ? writes.getFirst()
          : BatchStatement.newInstance(DefaultBatchType.UNLOGGED, writes);
    }
  }

  private final Map<P, List<Batch>> batches = new LinkedHashMap<>();

  /**
   * @param characters the approximate text size of the write
   */
  void add(P key, BoundStatement write, int characters) {
    List<Batch> group = batches.computeIfAbsent(key, _ -> new ArrayList<>());
    if (group.isEmpty() || !group.getLast().fits(characters)) {
      group.add(new Batch());
    }
    Batch batch = group.getLast();
    batch.writes.add(write);
    batch.characters += characters;
  }

  List<Statement<?>> statements() {
    List<Statement<?>> statements = new ArrayList<>();
    batches.values().forEach(group -> group.forEach(batch -> statements.add(batch.statement())));
    return statements;
  }
}
