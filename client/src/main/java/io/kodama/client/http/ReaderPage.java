package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of members. {@code count} is the total, and {@code nextCursor} is null on the last page.
 */
public record ReaderPage(List<User> users, int count, @Nullable String nextCursor) {}
