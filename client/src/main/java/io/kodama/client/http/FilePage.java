package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of a room's files, newest message first.
 *
 * @param nextCursor null on the last page
 */
public record FilePage(List<SentFile> files, @Nullable String nextCursor) {}
