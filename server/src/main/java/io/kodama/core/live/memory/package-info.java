/** Live events for a single server. */
@NullMarked
package io.kodama.core.live.memory;

import org.jspecify.annotations.NullMarked;
