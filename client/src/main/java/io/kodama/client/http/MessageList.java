package io.kodama.client.http;

import io.kodama.client.frame.Post;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of messages from several rooms. {@code nextCursor} is null on the last page. */
public record MessageList(List<Post> messages, @Nullable String nextCursor) {}
