package io.kodama.platform.db;

import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.Query.RowMapper;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A statement that borrows a connection from the pool when it runs, such as {@code
 * database.query(FIND).set("id", id).one(mapper)}. The methods match those of {@link Query}, with
 * the retries and unchecked exceptions of {@link Database}. A mapper may see a row again in a
 * retry.
 */
public final class PooledQuery extends SqlParameters<PooledQuery> {

  /** Runs work in auto-commit mode, in a transaction or on a standby. */
  interface Runner {
    <T> T run(String operation, Work<T> work);
  }

  private final Runner runner;

  PooledQuery(Sql sql, Runner runner) {
    super(sql);
    this.runner = runner;
  }

  @Override
  PooledQuery self() {
    return this;
  }

  public <T> List<T> all(RowMapper<T> mapper) {
    return runner.run(sql.name(), connection -> copyTo(connection).all(mapper));
  }

  public <T> Optional<T> one(RowMapper<T> mapper) {
    return runner.run(sql.name(), connection -> copyTo(connection).one(mapper));
  }

  public <T> T single(RowMapper<T> mapper) {
    return runner.run(sql.name(), connection -> copyTo(connection).single(mapper));
  }

  public boolean exists() {
    return runner.run(sql.name(), connection -> copyTo(connection).exists());
  }

  public <K, V> Map<K, V> toMap(RowMapper<K> key, RowMapper<V> value) {
    return runner.run(sql.name(), connection -> copyTo(connection).toMap(key, value));
  }

  public <K, V> Map<K, List<V>> groupBy(RowMapper<K> key, RowMapper<V> value) {
    return runner.run(sql.name(), connection -> copyTo(connection).groupBy(key, value));
  }

  public boolean updateAny() {
    return update() > 0;
  }

  public int update() {
    return runner.run(sql.name(), connection -> copyTo(connection).update());
  }
}
