/** Process samples shared across a cluster through Redis. */
@NullMarked
package io.kodama.platform.operations.redis;

import org.jspecify.annotations.NullMarked;
