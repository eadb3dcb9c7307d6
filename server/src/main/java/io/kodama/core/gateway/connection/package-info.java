/**
 * Client connections and their inbound frames. {@code WebSocketUpgrade} takes a channel over from
 * HTTP. {@code GatewayConnection}, a state machine on its event loop, parses the frames, and {@code
 * FrameHandlers} routes them. {@code HandshakeHandler} handles hello and welcome, and {@code
 * SendFrameHandler} handles send and ack.
 */
@NullMarked
package io.kodama.core.gateway.connection;

import org.jspecify.annotations.NullMarked;
