package io.kodama.client.http;

import org.jspecify.annotations.Nullable;

/**
 * The current positions in one of the caller's rooms.
 *
 * @param lastRev the room's change revision, or null if the server does not report it
 */
public record Position(String roomId, long lastSeq, long readSeq, @Nullable Long lastRev) {}
