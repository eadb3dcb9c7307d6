/**
 * Port: what passes in a room and is not kept, such as prices, positions and hearts, on its way to
 * the servers on which somebody watches that room.
 *
 * <p>An event is at most once, and no message: it never meets the ingest log or the store. Of those
 * that say so a room keeps the newest value of each name, which may be lost without harm. Adapters:
 * {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.core.live;

import org.jspecify.annotations.NullMarked;
