/**
 * State that merges or omits frames, so that clients receive few duplicates, and the frames of a
 * room do not grow with the square of its members.
 */
@NullMarked
package io.kodama.core.gateway.coalesce;

import org.jspecify.annotations.NullMarked;
