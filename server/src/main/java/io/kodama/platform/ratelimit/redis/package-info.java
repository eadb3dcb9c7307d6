/** Adapter: rate limits that count for the whole system, kept in Redis. */
@NullMarked
package io.kodama.platform.ratelimit.redis;

import org.jspecify.annotations.NullMarked;
