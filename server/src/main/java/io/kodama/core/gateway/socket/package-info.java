/** What goes to a client's socket: WebSocket frames, and the queue of those that wait. */
@NullMarked
package io.kodama.core.gateway.socket;

import org.jspecify.annotations.NullMarked;
