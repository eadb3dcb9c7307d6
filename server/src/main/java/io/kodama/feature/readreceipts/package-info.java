/**
 * Read markers, and the readers of a message. {@code core.gateway.rooms.ReadMarkerHandler} handles
 * the WebSocket frame.
 */
@NullMarked
package io.kodama.feature.readreceipts;

import org.jspecify.annotations.NullMarked;
