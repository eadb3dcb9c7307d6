package io.kodama.core.rest;

import com.fasterxml.jackson.annotation.JsonValue;
import io.kodama.platform.db.ReadBudget;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * A JSON array for an endpoint that cannot return a shorter page. Batches after the first are read
 * while the response is written, so only one is in memory. Can be written once.
 */
public final class BatchedList<T> {
  private final Iterator<T> items;
  private final boolean isLarge;

  /** Reads the first batch, so that a failure to read it still gets an error response. */
  public <K, B> BatchedList(Iterable<ReadBudget.Batch<K, B>> source, Function<B, List<T>> toItems) {
    Iterator<ReadBudget.Batch<K, B>> batches = source.iterator();
    items =
        new Iterator<>() {
          private Iterator<T> current = Collections.emptyIterator();

          @Override
          public boolean hasNext() {
            while (!current.hasNext() && batches.hasNext()) {
              current = toItems.apply(batches.next().result()).iterator();
            }
            return current.hasNext();
          }

          @Override
          public T next() {
            return current.next();
          }
        };
    isLarge = items.hasNext() && batches.hasNext();
  }

  @JsonValue
  Iterator<T> items() {
    return items;
  }

  /** Returns whether the response must be streamed. */
  public boolean isLarge() {
    return isLarge;
  }

  /** Returns the response for a body that contains this list. */
  public ApiResponse respond(Object body) {
    return ApiResponse.ok(isLarge ? new ApiResponse.StreamedJson("application/json", body) : body);
  }
}
