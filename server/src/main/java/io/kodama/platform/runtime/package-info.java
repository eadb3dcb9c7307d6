/**
 * Shared utilities such as rate limits, backoff and executors. Depends on no other Kodama package.
 */
@NullMarked
package io.kodama.platform.runtime;

import org.jspecify.annotations.NullMarked;
