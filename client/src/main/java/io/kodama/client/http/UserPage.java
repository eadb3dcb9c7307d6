package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of users. {@code nextCursor} is null on the last page. */
public record UserPage(List<User> users, @Nullable String nextCursor) {}
