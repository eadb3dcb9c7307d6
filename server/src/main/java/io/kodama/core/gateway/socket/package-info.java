/** The WebSocket transport: framing, the write queue, backpressure, heartbeats and closing. */
@NullMarked
package io.kodama.core.gateway.socket;

import org.jspecify.annotations.NullMarked;
