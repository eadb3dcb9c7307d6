/**
 * Events of the moment on their way to who watches: the path of {@code typing}, not that of
 * messages.
 *
 * <p>A connection that watches or publishes has a {@link io.kodama.gateway.live.LiveSession}. What
 * it publishes goes, once {@link io.kodama.gateway.live.Rights} and rates allow it, to the {@link
 * io.kodama.live.LiveBus}, and comes from there to {@link io.kodama.gateway.live.LiveRooms}. Each
 * {@link io.kodama.gateway.live.LiveRoom} hands it to its {@link io.kodama.gateway.live.Audience}
 * on each event loop, which encodes what it heard since the last time once, and writes the same
 * bytes to everybody. Who does not take them has {@link io.kodama.gateway.live.Untold}: the newest
 * of what is kept, the last 256 KiB of what passes.
 *
 * <p>Messages come first: events are written to a socket only when no message waits for it, and
 * take half of an event loop's time at most, in slices of some milliseconds.
 */
@NullMarked
package io.kodama.core.gateway.live;

import org.jspecify.annotations.NullMarked;
