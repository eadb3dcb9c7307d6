/**
 * The bus for live events: data that is not stored, such as prices, positions and floating
 * reactions. It carries them to the servers that have subscribers of the room.
 *
 * <p>Events are delivered at most once. They are not messages and never reach the ingest log or the
 * store. On request, a room retains the newest value of each event name; losing these values is
 * harmless. Adapters: {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.core.live;

import org.jspecify.annotations.NullMarked;
