/**
 * What several parts need and none owns: rates, backoff, handing over work. Uses nothing of ours.
 */
@NullMarked
package io.kodama.platform.runtime;

import org.jspecify.annotations.NullMarked;
