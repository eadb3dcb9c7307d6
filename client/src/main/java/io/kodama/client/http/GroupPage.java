package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of groups. {@code nextCursor} is null on the last page. */
public record GroupPage(List<Group> groups, @Nullable String nextCursor) {}
