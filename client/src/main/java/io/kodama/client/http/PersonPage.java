package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of users, newest first. {@code nextCursor} is null on the last page. */
public record PersonPage(List<Person> users, @Nullable String nextCursor) {}
