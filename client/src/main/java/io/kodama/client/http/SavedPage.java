package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of saved messages. {@code nextCursor} is null on the last page. */
public record SavedPage(List<SavedPost> messages, @Nullable String nextCursor) {}
