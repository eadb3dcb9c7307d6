package io.kodama.model;

import org.jspecify.annotations.Nullable;

/**
 * A mention and its range in the text, from the {@code @} to the exclusive end of the name, in
 * Unicode code points.
 *
 * @param userId null for a mention of everyone except the author
 */
public record Mention(int from, int to, @Nullable UserId userId) {}
