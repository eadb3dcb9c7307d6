package io.kodama.core.store;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a list.
 *
 * @param next the cursor of the next chunk; null for the last chunk
 */
public record Chunk<T>(List<T> items, @Nullable Long next) {}
