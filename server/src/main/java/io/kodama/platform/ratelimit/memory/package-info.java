/** In-memory adapter for rate limits within one process. */
@NullMarked
package io.kodama.platform.ratelimit.memory;

import org.jspecify.annotations.NullMarked;
