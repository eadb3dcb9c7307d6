/** The call bus of a cluster, on Redis pub/sub. */
@NullMarked
package io.kodama.core.call.redis;

import org.jspecify.annotations.NullMarked;
