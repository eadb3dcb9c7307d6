/** Redis adapter for system-wide rate limits. */
@NullMarked
package io.kodama.platform.ratelimit.redis;

import org.jspecify.annotations.NullMarked;
