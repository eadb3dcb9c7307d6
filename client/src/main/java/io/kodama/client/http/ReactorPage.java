package io.kodama.client.http;

import io.kodama.client.frame.Reaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the users who reacted to a message, grouped by reaction.
 *
 * @param nextCursor continues the requested reaction; null on the last page
 */
public record ReactorPage(List<Reaction> reactions, @Nullable String nextCursor) {}
