package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.TestPostgres;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ReadBudgetIT {
  @AutoClose private static final Database DATABASE = TestPostgres.migrated();

  /** The statement fails if PostgreSQL computes the row with the given number. */
  private static List<Integer> read(int limit, int rowBytes, int failingRow) {
    return DATABASE
        .query(
            Sql.parse(
                Sql.expand(
                    "SELECT {budgeted} n, repeat('x', :bytes), 1 / (n - :failing) FROM generate_series(1, :limit) n")))
        .set("limit", limit)
        .set("bytes", rowBytes)
        .set("failing", failingRow)
        .all(row -> row.getInt(1));
  }

  @Test
  void shouldReadSmallRowsAtOnce() {
    assertThat(ReadBudget.<List<Integer>>fit(500, size -> read(size, 1_000, 0)))
        .hasSize(500)
        .isSorted();
  }

  @Test
  void shouldStopTheStatementAtTheBudgetAndReadFewerRows() {
    assertThat(ReadBudget.<List<Integer>>fit(200, size -> read(size, 100_000, 20)))
        .containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9);
  }

  @Test
  void shouldReadOneRowThatExceedsTheBudget() {
    assertThat(ReadBudget.<List<Integer>>fit(200, size -> read(size, 2_000_000, 20)))
        .containsExactly(1);
  }

  @Test
  void shouldPutEachKeyIntoOneBatchInOrder() {
    List<Integer> sizes = new Random(1).ints(500, 0, 22).map(bits -> 1 << bits).boxed().toList();
    List<Integer> all = new ArrayList<>();

    for (var batch :
        ReadBudget.batches(
            sizes,
            part ->
                part.stream().mapToInt(size -> ReadBudget.charge(size, Integer::intValue)).sum())) {
      assertThat(batch.result())
          .isLessThanOrEqualTo(Math.max(ReadBudget.PAGE_BYTES, batch.keys().getFirst()));
      all.addAll(batch.keys());
    }

    assertThat(all).isEqualTo(sizes);
  }
}
