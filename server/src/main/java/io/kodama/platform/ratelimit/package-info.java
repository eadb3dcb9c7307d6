/**
 * Port for system-wide rate limits, each keyed by a subject such as a user or an IP address. A
 * connection enforces its per-connection limits itself ({@link
 * io.kodama.platform.runtime.TokenBucket}). Adapters: {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.platform.ratelimit;

import org.jspecify.annotations.NullMarked;
