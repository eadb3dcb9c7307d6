/** Leases the node number of each process in Redis. */
@NullMarked
package io.kodama.platform.ids.redis;

import org.jspecify.annotations.NullMarked;
