/** Presence within a single process. */
@NullMarked
package io.kodama.core.presence.memory;

import org.jspecify.annotations.NullMarked;
