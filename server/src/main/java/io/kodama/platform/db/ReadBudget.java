package io.kodama.platform.db;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Limits the bytes that a read of many rows loads. A read that exceeds its budget is aborted and
 * repeated for fewer items. It never sees a truncated result, so its paging logic needs no special
 * case for large rows.
 *
 * <p>The budget applies on the calling thread, in two places:
 *
 * <ul>
 *   <li>PostgreSQL stops a {@code SELECT} that contains <code>{budgeted}</code> at the first row
 *       beyond the budget. The fragments for message details contain that mark.
 *   <li>Code that keeps data in memory calls {@link #charge}.
 * </ul>
 *
 * <p>Measuring every row makes a statement slower. One with <code>{is_large}</code> is measured
 * only after an optimistic attempt has found a large row.
 *
 * <p>A nested read has its own budget. A read of one item has none, so that every list advances.
 */
public final class ReadBudget {

  /** The budget of a read of up to 512 items. */
  public static final int PAGE_BYTES = 1024 * 1024;

  private static final long BYTES_PER_ITEM = 2 * 1024;
  private static final int MAX_BYTES = 8 * PAGE_BYTES;
  private static final ReadBudget UNLIMITED = new ReadBudget(Long.MAX_VALUE, false);
  private static final ScopedValue<ReadBudget> CURRENT = ScopedValue.newInstance();

  private static final String MARK = Sql.expand("{budgeted}");
  private static final String TEMPLATE = Sql.expand("{within_budget}");
  private static final String OPTIMISTIC_TEMPLATE = Sql.expand("{without_large_rows}");
  private static final String LARGE_COLUMN = "is_large";
  private static final String EXCESS_COLUMN = "rows_over_budget";

  private record StatementKey(String text, long maxBytes, boolean isOptimistic) {}

  private static final Map<StatementKey, String> STATEMENTS = new ConcurrentHashMap<>();

  private final long maxBytes;
  private final boolean isOptimistic;
  private long bytes;
  private int items;

  private ReadBudget(long maxBytes, boolean isOptimistic) {
    this.isOptimistic = isOptimistic;
    this.maxBytes = maxBytes;
  }

  /**
   * Runs a read for as many items as fit into the budget.
   *
   * @param read receives the number of items, at most {@code limit}. It may be aborted, so it must
   *     have no effects outside a transaction that it starts.
   */
  public static <T> T fit(int limit, IntFunction<T> read) {
    // A power of two, because each budget has its own prepared statements.
    long maxBytes = Long.highestOneBit(Math.clamp(limit * BYTES_PER_ITEM, PAGE_BYTES, MAX_BYTES));
    int size = limit;
    for (boolean isFirst = true; ; isFirst = false) {
      int count = size;
      try {
        return ScopedValue.where(CURRENT, count > 1 ? new ReadBudget(maxBytes, isFirst) : UNLIMITED)
            .call(() -> read.apply(count));
      } catch (ExceededException e) {
        if (e.fittingRows != ExceededException.NOT_MEASURED) {
          // Pages read one extra row. An item may have many rows, so later attempts at least halve.
          size = Math.clamp(e.fittingRows - 1, 1, count == limit ? count - 1 : count / 2);
        }
      }
    }
  }

  /** Runs a read that bounds itself, outside the caller's budget. */
  public static <T> T exempt(Supplier<T> read) {
    return ScopedValue.where(CURRENT, UNLIMITED).call(read::get);
  }

  /** Consecutive keys and the result of reading them. */
  public record Batch<K, T>(List<K> keys, T result) {}

  /** Reads keys lazily and in order, in batches that {@linkplain #fit fit} into the budget. */
  public static <K, T> Iterable<Batch<K, T>> batches(List<K> keys, Function<List<K>, T> read) {
    return () ->
        new Iterator<>() {
          private int from;
          private int limit = keys.size();

          @Override
          public boolean hasNext() {
            return from < keys.size();
          }

          @Override
          public Batch<K, T> next() {
            if (!hasNext()) {
              throw new NoSuchElementException();
            }
            Batch<K, T> batch =
                fit(
                    Math.min(limit, keys.size() - from),
                    size -> {
                      List<K> part = keys.subList(from, from + size);
                      return new Batch<>(part, read.apply(part));
                    });
            from += batch.keys().size();
            limit = batch.keys().size() < limit ? batch.keys().size() : 2 * limit;
            return batch;
          }
        };
  }

  /** Counts an item that the current read keeps, and aborts the read if it does not fit. */
  public static <T> T charge(T item, ToIntFunction<T> size) {
    ReadBudget budget = CURRENT.orElse(UNLIMITED);
    if (budget != UNLIMITED) {
      budget.bytes += size.applyAsInt(item);
      if (budget.bytes > budget.maxBytes) {
        throw new ExceededException(budget.items);
      }
      budget.items++;
    }
    return item;
  }

  /** Returns the text to execute for a statement, or for combined statements. */
  static String limit(String text) {
    ReadBudget budget = CURRENT.orElse(UNLIMITED);
    return budget == UNLIMITED
        ? text
        : STATEMENTS.computeIfAbsent(
            new StatementKey(text, budget.maxBytes, budget.isOptimistic), ReadBudget::wrap);
  }

  private static String wrap(StatementKey key) {
    if (key.isOptimistic() && key.text().contains(LARGE_COLUMN)) {
      return OPTIMISTIC_TEMPLATE.formatted(key.text());
    }
    return Arrays.stream(key.text().split(Sql.SEPARATOR))
        .map(part -> part.contains(MARK) ? TEMPLATE.formatted(key.maxBytes(), part) : part)
        .collect(Collectors.joining(Sql.SEPARATOR));
  }

  /** Returns a mapper that aborts the read at the row where PostgreSQL stopped. */
  static <T> Query.RowMapper<T> checking(ResultSet rows, Query.RowMapper<T> mapper)
      throws SQLException {
    ReadBudget budget = CURRENT.orElse(UNLIMITED);
    if (budget == UNLIMITED) {
      return mapper;
    }
    int last = rows.getMetaData().getColumnCount();
    if (last == 0 || !rows.getMetaData().getColumnLabel(last).equals(EXCESS_COLUMN)) {
      return mapper;
    }
    return row -> {
      if (row.getLong(last) > 0) {
        boolean isMeasured = !budget.isOptimistic || !hasLargeColumn(row.getMetaData());
        throw new ExceededException(isMeasured ? row.getRow() - 1 : ExceededException.NOT_MEASURED);
      }
      return mapper.read(row);
    };
  }

  private static boolean hasLargeColumn(ResultSetMetaData columns) throws SQLException {
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      if (columns.getColumnLabel(i).equals(LARGE_COLUMN)) {
        return true;
      }
    }
    return false;
  }

  private static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int NOT_MEASURED = -1;

    private final int fittingRows;

    ExceededException(int fittingRows) {
      super("the read exceeds its budget", null, false, false);
      this.fittingRows = fittingRows;
    }
  }
}
