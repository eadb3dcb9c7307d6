package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * @param threads the threads, most recent reply first
 * @param nextCursor null on the last page
 */
public record ThreadPage(List<FollowedThread> threads, @Nullable String nextCursor) {}
