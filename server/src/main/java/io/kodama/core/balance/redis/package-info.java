/** Redis adapter: the registry of all workers. */
@NullMarked
package io.kodama.core.balance.redis;

import org.jspecify.annotations.NullMarked;
