/**
 * Port: rate limits that hold for the whole system, each under a key such as a user or an address.
 * Limits of a single connection are that connection's own ({@link io.kodama.runtime.TokenBucket}).
 * Adapters: {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.platform.ratelimit;

import org.jspecify.annotations.NullMarked;
