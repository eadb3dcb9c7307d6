/** Adapter: live events of a server by itself. */
@NullMarked
package io.kodama.core.live.memory;

import org.jspecify.annotations.NullMarked;
