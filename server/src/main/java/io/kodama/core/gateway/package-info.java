/**
 * Steps 1 and 5 of the message path. The gateway holds the WebSockets, submits client messages to
 * the {@link io.kodama.intake.Intake} and acknowledges them, and delivers committed messages to all
 * affected connections.
 *
 * <p>Inbound: {@link io.kodama.gateway.WebSocketUpgrade} takes a channel over from HTTP. {@link
 * io.kodama.gateway.Connection}, a state machine on its event loop, reads frames. {@link
 * io.kodama.gateway.Joiner} handles hello and welcome, and {@link io.kodama.gateway.Sender} handles
 * send and ack.
 *
 * <p>Outbound: {@link io.kodama.gateway.Deliveries} receives from the bus. {@link
 * io.kodama.gateway.RoomFeeds} orders each room's messages and fills gaps from the store. {@link
 * io.kodama.gateway.LoopShard}, one per event loop, adds the encoded bytes to the {@link
 * io.kodama.gateway.socket.WriteQueue} of every connection that has a {@link
 * io.kodama.gateway.Seat} for the room. {@link io.kodama.gateway.RoomChanges} and {@link
 * io.kodama.gateway.Reconciler} keep the subscriptions consistent with the store.
 *
 * <p>Threading: callbacks on event loops are used only in this package. Blocking work (token
 * checks, store queries) runs on virtual threads and returns its result through {@link
 * io.kodama.gateway.LoopShard#execute}.
 */
@NullMarked
package io.kodama.core.gateway;

import org.jspecify.annotations.NullMarked;
