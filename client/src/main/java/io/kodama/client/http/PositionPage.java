package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of room positions, most recently active first. {@code nextCursor} is null on the last
 * page.
 */
public record PositionPage(List<Position> rooms, @Nullable String nextCursor) {}
