/**
 * Delivers ephemeral live events to subscribers. They travel like {@code typing}, not like
 * messages.
 *
 * <p>A connection that subscribes or publishes has a {@link
 * io.kodama.core.gateway.live.LiveSession}. After the checks of {@link
 * io.kodama.core.gateway.live.LivePermissions} and the rate limits, a published event goes to the
 * {@link io.kodama.core.live.LiveEventBus} and from there to {@link
 * io.kodama.core.gateway.live.LiveRoomRegistry}. Each {@link io.kodama.core.gateway.live.LiveRoom}
 * passes it, in batches, to its {@link io.kodama.core.gateway.live.LiveFanout} on each event loop,
 * which encodes the events of a round once and writes the same bytes to all subscribers. For a slow
 * consumer, {@link io.kodama.core.gateway.live.LiveEventBacklog} holds the newest retained values
 * and the last 256 KiB of transient events.
 *
 * <p>Messages have priority. Events are written to a socket only when no message is pending for it,
 * and use at most half of an event loop's time, in slices of a few milliseconds.
 */
@NullMarked
package io.kodama.core.gateway.live;

import org.jspecify.annotations.NullMarked;
