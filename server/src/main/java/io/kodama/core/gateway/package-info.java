/**
 * Steps 1 and 5 of the message path. The gateway holds the WebSockets, submits client messages to
 * the {@link io.kodama.core.intake.Intake} and acknowledges them, and delivers committed messages
 * to all affected connections.
 *
 * <p>{@link io.kodama.core.gateway.Gateway} creates the parts, and {@code DeliveryDispatcher}
 * passes them the hints from the bus. The package {@code connection} receives frames. It uses
 * {@code rooms}, {@code userstate}, {@code call} and {@code live}, each of which declares its own
 * view of a connection. Code outside the gateway uses only {@code Gateway} and {@code
 * GatewayPorts}.
 *
 * <p>Threading: callbacks on event loops are used only in the gateway. Blocking work (token checks,
 * store queries) runs on virtual threads and returns its result through {@link
 * io.kodama.core.gateway.rooms.LoopShard#execute}.
 */
@NullMarked
package io.kodama.core.gateway;

import org.jspecify.annotations.NullMarked;
