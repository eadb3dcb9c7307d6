package io.kodama.platform.jobs;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts an attempt in the database before it starts, so that an item that crashes the process is
 * set aside instead of crashing it after every restart. Thread-safe.
 */
public record AttemptCounter(Database database, Job job) {
  static final int MAX_ATTEMPTS = 3;

  /** Several processes may run the same batch, so its attempts within this time count as one. */
  private static final int OVERLAP_SECONDS = 30;

  private static final Logger LOG = LoggerFactory.getLogger(AttemptCounter.class);
  private static final Sql BEGIN_ATTEMPT = Sql.of("begin_attempt");
  private static final Sql BEGIN_BATCH = Sql.of("begin_batch");
  private static final Sql END_ATTEMPTS = Sql.of("end_attempts");

  /** Processes an item or a list of items. */
  public interface Handler<T, X extends Exception> {
    void process(T items) throws X;
  }

  /**
   * Processes items as one batch. After an unfinished attempt, it processes the items of each key
   * separately, to find those that caused it.
   *
   * @param key must not contain user text
   */
  public <T, X extends Exception> void run(
      List<T> items,
      Function<T, String> key,
      Handler<List<T>, X> work,
      Handler<List<T>, X> setAside)
      throws X {
    Map<String, List<T>> groups =
        items.stream().collect(groupingBy(key, LinkedHashMap::new, toList()));
    if (items.isEmpty()) {
      return;
    }
    if (!statement(BEGIN_BATCH, groups.keySet())
        .set("overlap_s", OVERLAP_SECONDS)
        .single(row -> row.getBoolean(1))) {
      finish(groups.keySet(), items, work);
      return;
    }
    for (var group : groups.entrySet()) {
      boolean isExhausted = begin(group.getKey(), OVERLAP_SECONDS) > MAX_ATTEMPTS;
      finish(Set.of(group.getKey()), group.getValue(), isExhausted ? setAside : work);
    }
  }

  /** Returns the number of the new attempt, or 0 if it overlaps the previous one. */
  int begin(String key, int overlapSeconds) {
    int number =
        database
            .query(BEGIN_ATTEMPT)
            .set("job", job.name())
            .set("item", key)
            .set("overlap_s", overlapSeconds)
            .one(row -> row.getInt(1))
            .orElse(0);
    if (number > MAX_ATTEMPTS) {
      LOG.error(
          "Background job {} set item {} aside after {} unfinished attempts",
          job.name(),
          key,
          MAX_ATTEMPTS);
    }
    return number;
  }

  /** Runs a handler and clears the counts, unless the items may have caused its failure. */
  <T, X extends Exception> void finish(Set<String> keys, T items, Handler<T, X> handler) throws X {
    try {
      handler.process(items);
    } catch (Exception e) {
      if (e instanceof StoreUnavailableException || e instanceof InterruptedException) {
        statement(END_ATTEMPTS, keys).exists();
      }
      throw e;
    }
    statement(END_ATTEMPTS, keys).exists();
  }

  private PooledQuery statement(Sql sql, Set<String> keys) {
    return database.query(sql).set("job", job.name()).setTexts("items", keys, key -> key);
  }
}
