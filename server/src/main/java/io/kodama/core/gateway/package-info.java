/**
 * Steps 1 and 5 of the message path. The gateway holds the WebSockets, submits client messages to
 * the {@link io.kodama.core.intake.Intake} and acknowledges them, and delivers committed messages
 * to all affected connections.
 *
 * <p>Inbound: {@link io.kodama.core.gateway.WebSocketUpgrade} takes a channel over from HTTP.
 * {@link io.kodama.core.gateway.GatewayConnection}, a state machine on its event loop, parses the
 * frames, and {@link io.kodama.core.gateway.FrameHandlers} routes them. {@link
 * io.kodama.core.gateway.HandshakeHandler} handles hello and welcome, and {@link
 * io.kodama.core.gateway.SendFrameHandler} handles send and ack.
 *
 * <p>Outbound: {@link io.kodama.core.gateway.DeliveryDispatcher} receives from the bus. {@link
 * io.kodama.core.gateway.RoomFeeds} orders each room's messages and fills gaps from the store.
 * {@link io.kodama.core.gateway.LoopShard}, one per event loop, adds the encoded bytes to the
 * {@link io.kodama.core.gateway.socket.WriteQueue} of every connection that has a {@link
 * io.kodama.core.gateway.RoomSubscription} for the room. {@link
 * io.kodama.core.gateway.RoomChangeApplier} and {@link io.kodama.core.gateway.GatewayReconciler}
 * keep the subscriptions consistent with the store.
 *
 * <p>Threading: callbacks on event loops are used only in this package. Blocking work (token
 * checks, store queries) runs on virtual threads and returns its result through {@link
 * io.kodama.core.gateway.LoopShard#execute}.
 */
@NullMarked
package io.kodama.core.gateway;

import org.jspecify.annotations.NullMarked;
