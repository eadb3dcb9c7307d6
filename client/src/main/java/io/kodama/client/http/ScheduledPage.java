package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of scheduled messages. {@code nextCursor} is null on the last page. */
public record ScheduledPage(List<ScheduledMessage> scheduled, @Nullable String nextCursor) {}
