package io.kodama.platform.db;

/**
 * Deletes the rows of {@code change_log} that were committed before its previous run. Not
 * thread-safe.
 */
public final class ChangeLogPruner {

  private static final Sql PRUNE = Sql.of("prune_change_log");
  private static final int BATCH_SIZE = 10_000;

  private final Database database;
  private long horizon;

  public ChangeLogPruner(Database database) {
    this.database = database;
  }

  /** Returns whether more rows may remain. */
  public boolean runBatch() {
    return database
        .query(PRUNE)
        .set("horizon", horizon)
        .set("limit", BATCH_SIZE)
        .single(
            row -> {
              boolean isFull = row.getInt(1) == BATCH_SIZE;
              if (!isFull) {
                horizon = row.getLong(2);
              }
              return isFull;
            });
  }
}
