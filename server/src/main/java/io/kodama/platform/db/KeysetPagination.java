package io.kodama.platform.db;

import io.kodama.model.Ids;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Keyset pagination over a numeric key, in descending order. */
public final class KeysetPagination {

  private KeysetPagination() {}

  /** Returns the exclusive upper bound of the next page. */
  public static long upperBound(@Nullable String cursor) {
    return cursor == null
        ? Long.MAX_VALUE
        : Ids.parse(cursor).orElseThrow(UnknownCursorException::new);
  }

  /**
   * Returns a page.
   *
   * @param rows up to {@code limit + 1} rows; the extra row indicates a next page
   */
  public static <T> Slice<T> slice(List<T> rows, int limit, ToLongFunction<T> key) {
    if (rows.size() <= limit) {
      return new Slice<>(rows, null);
    }
    List<T> page = List.copyOf(rows.subList(0, limit));
    return new Slice<>(page, Long.toString(key.applyAsLong(page.getLast())));
  }
}
