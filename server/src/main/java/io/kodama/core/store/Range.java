package io.kodama.core.store;

import io.kodama.model.RoomId;

/**
 * A range of a room's {@code seq} or {@code rev} values.
 *
 * @param after the exclusive lower bound
 * @param upTo the inclusive upper bound
 */
public record Range(RoomId roomId, long after, long upTo) {}
