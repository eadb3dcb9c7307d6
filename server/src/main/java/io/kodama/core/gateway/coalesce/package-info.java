/**
 * Per-room state that merges or omits frames, so that their number does not grow with the square of
 * a room's members.
 */
@NullMarked
package io.kodama.core.gateway.coalesce;

import org.jspecify.annotations.NullMarked;
