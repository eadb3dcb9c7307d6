package io.kodama.client.http;

import java.util.List;

/**
 * A page of room events, oldest first. {@code hasMore} is true if the requested range has older
 * events.
 */
public record EventPage(List<RoomEvent> events, boolean hasMore) {}
