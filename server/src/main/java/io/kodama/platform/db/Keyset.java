package io.kodama.platform.db;

import io.kodama.model.Ids;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Pages of rows that are read by a number of their own, the highest first. */
public final class Keyset {

  private Keyset() {}

  /** The number below which the next page begins. */
  public static long before(@Nullable String cursor) {
    return cursor == null
        ? Long.MAX_VALUE
        : Ids.parse(cursor).orElseThrow(UnknownCursorException::new);
  }

  /**
   * @param rows one more than the page takes, when there are more
   */
  public static <T> Slice<T> slice(List<T> rows, int limit, ToLongFunction<T> number) {
    if (rows.size() <= limit) {
      return new Slice<>(rows, null);
    }
    List<T> page = List.copyOf(rows.subList(0, limit));
    return new Slice<>(page, Long.toString(number.applyAsLong(page.getLast())));
  }
}
