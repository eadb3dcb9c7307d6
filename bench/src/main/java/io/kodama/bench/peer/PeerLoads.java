package io.kodama.bench.peer;

/**
 * The sizes and durations of a comparison, which are the same for every server.
 *
 * @param clients the connections for live events, reconnects and memory
 * @param users the users who send durable messages; even
 * @param messages the stored messages for history and search
 * @param maxRate the highest message rate to try
 * @param seconds the duration of one measurement
 * @param warmUp the seconds of load before the first measurement of a row
 * @param settle the idle seconds before memory is read
 */
public record PeerLoads(
    int clients,
    int users,
    int messages,
    int maxRate,
    int seconds,
    int warmUp,
    int settle,
    int repeats) {}
