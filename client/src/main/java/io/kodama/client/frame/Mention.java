package io.kodama.client.frame;

import org.jspecify.annotations.Nullable;

/**
 * A mention in a message.
 *
 * @param from the start offset in the content, in Unicode code points
 * @param to the exclusive end offset
 * @param userId the mentioned user, or null for all room members
 */
public record Mention(int from, int to, @Nullable String userId) {}
