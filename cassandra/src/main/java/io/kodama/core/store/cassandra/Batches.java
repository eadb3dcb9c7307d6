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
 * Puts writes together, best those to the same partition: the nodes then do one thing instead of
 * many, all of it or nothing. Such batches need no log, as whoever hears of no success writes them
 * again, and are never larger than a node likes to copy.
 *
 * @param <P> names what goes together
 */
final class Batches<P> {

  private static final int MOST_WRITES = 100;
  private static final int MOST_CHARACTERS = 100_000;

  private static final class Batch {
    private final List<BatchableStatement<?>> writes = new ArrayList<>();
    private int characters;

    private boolean hasRoomFor(int more) {
      return writes.size() < MOST_WRITES && characters + more <= MOST_CHARACTERS;
    }

    private Statement<?> statement() {
      return writes.size() == 1
          ? writes.getFirst()
          : BatchStatement.newInstance(DefaultBatchType.UNLOGGED, writes);
    }
  }

  private final Map<P, List<Batch>> batches = new LinkedHashMap<>();

  /**
   * @param characters of text in it, about
   */
  void add(P part, BoundStatement write, int characters) {
    List<Batch> its = batches.computeIfAbsent(part, _ -> new ArrayList<>());
    if (its.isEmpty() || !its.getLast().hasRoomFor(characters)) {
      its.add(new Batch());
    }
    Batch batch = its.getLast();
    batch.writes.add(write);
    batch.characters += characters;
  }

  List<Statement<?>> statements() {
    List<Statement<?>> statements = new ArrayList<>();
    batches.values().forEach(its -> its.forEach(batch -> statements.add(batch.statement())));
    return statements;
  }
}
