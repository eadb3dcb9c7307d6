/**
 * Delivery to the members of rooms: messages, changes, read markers, typing indicators and history.
 *
 * <p>{@code RoomFeeds} orders each room's messages and fills gaps from the store. {@code
 * LoopShard}, one per event loop, adds the encoded bytes to the write queue of every {@code
 * RoomConnection} that has a {@code RoomSubscription} for the room. {@code RoomChangeApplier} and
 * the reconcilers keep the subscriptions consistent with the store.
 */
@NullMarked
package io.kodama.core.gateway.rooms;

import org.jspecify.annotations.NullMarked;
