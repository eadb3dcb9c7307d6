/** Output to a client's socket: WebSocket framing and the write queue. */
@NullMarked
package io.kodama.core.gateway.socket;

import org.jspecify.annotations.NullMarked;
