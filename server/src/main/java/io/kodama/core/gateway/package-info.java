/**
 * Steps 1 and 5 of a message's path: holds the WebSockets, gives what clients send to the {@link
 * io.kodama.intake.Intake}, acks; and hands what was committed to every connection concerned.
 *
 * <p>In: {@link io.kodama.gateway.WebSocketUpgrade} takes a channel over from HTTP; {@link
 * io.kodama.gateway.Connection}, a state machine on its event loop, reads frames; {@link
 * io.kodama.gateway.Joiner} goes from hello to welcome; {@link io.kodama.gateway.Sender} from send
 * to ack.
 *
 * <p>Out: {@link io.kodama.gateway.Deliveries} takes what the bus brings; {@link
 * io.kodama.gateway.RoomFeeds} puts each room's messages in order and fills what is missing from
 * the store; {@link io.kodama.gateway.LoopShard}, one for each event loop, puts the encoded bytes
 * into the {@link io.kodama.gateway.socket.WriteQueue} of everybody who has a {@link
 * io.kodama.gateway.Seat} in the room. {@link io.kodama.gateway.RoomChanges} and {@link
 * io.kodama.gateway.Reconciler} keep the seats as the store has them.
 *
 * <p>Threads: callbacks on event loops here only. What blocks (tokens, the store) runs on virtual
 * threads and hands its result back with {@link io.kodama.gateway.LoopShard#execute}.
 */
@NullMarked
package io.kodama.core.gateway;

import org.jspecify.annotations.NullMarked;
