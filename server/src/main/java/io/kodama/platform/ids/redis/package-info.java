/** Adapter: the node number of each process, taken and confirmed in Redis. */
@NullMarked
package io.kodama.platform.ids.redis;

import org.jspecify.annotations.NullMarked;
