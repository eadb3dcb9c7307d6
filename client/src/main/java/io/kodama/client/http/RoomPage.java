package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of rooms, most recently active first. {@code nextCursor} is null on the last page. */
public record RoomPage(List<Room> rooms, @Nullable String nextCursor) {}
