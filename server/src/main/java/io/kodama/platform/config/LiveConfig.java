package io.kodama.platform.config;

/**
 * What live events may take.
 *
 * @param rooms most rooms that one connection watches
 * @param events rate of events from one connection
 * @param roomEvents rate of events into one room from the clients of one gateway
 * @param dataBytes longest data of an event
 * @param keptNames most values that a room keeps
 * @param keptBytes most data that a room keeps
 * @param waitingBytes most of what passes by that waits for one slow client
 * @param copies of one room's events to the clients of one gateway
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
