package io.kodama.client.frame;

import org.jspecify.annotations.Nullable;

/**
 * A mention of a user group or of the online members.
 *
 * @param from the start offset in the content, in Unicode code points
 * @param to the exclusive end offset
 * @param groupId the mentioned group, or null for {@code @here}
 */
public record GroupMention(int from, int to, @Nullable String groupId, boolean here) {}
