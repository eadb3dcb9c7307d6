/** Adapter: the roster of all workers, kept in Redis. */
@NullMarked
package io.kodama.core.balance.redis;

import org.jspecify.annotations.NullMarked;
