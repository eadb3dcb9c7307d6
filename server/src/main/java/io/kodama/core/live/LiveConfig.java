package io.kodama.core.live;

import io.kodama.platform.config.Rate;

/**
 * Limits for live events.
 *
 * @param rooms the maximum number of rooms that one connection may watch
 * @param events the rate limit per connection
 * @param roomEvents the rate limit per room for the clients of one gateway
 * @param dataBytes the maximum size of an event's data
 * @param keptNames the maximum number of values that a room retains
 * @param keptBytes the maximum bytes that a room retains
 * @param waitingBytes the maximum bytes of transient events queued for one slow client
 * @param copies the rate limit for fanning out one room's events to the clients of one gateway
 */
public record LiveConfig(
    int rooms,
    Rate events,
    Rate roomEvents,
    int dataBytes,
    int keptNames,
    int keptBytes,
    int waitingBytes,
    Rate copies) {}
