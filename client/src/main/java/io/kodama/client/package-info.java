/**
 * The WebSocket client. {@code KodamaClient} keeps the connection open, retries each message until
 * it is acked, and delivers every message of every room to one listener, once and in order.
 *
 * <p>The {@code http} package has the HTTP API, {@code frame} has the protocol frames, and {@code
 * raw} has a low-level socket for tests.
 */
@NullMarked
package io.kodama.client;

import org.jspecify.annotations.NullMarked;
