package io.kodama.client.http;

/**
 * A device's acknowledged position in a room ({@code curMaxSeq}) and the room's last sequence
 * number.
 */
public record DeviceCursor(String roomId, long curMaxSeq, long lastSeq) {}
