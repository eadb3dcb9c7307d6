package io.kodama.platform.db;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list with keyset pagination.
 *
 * @param nextCursor an opaque cursor; null on the last page
 */
public record Slice<T>(List<T> items, @Nullable String nextCursor) {}
