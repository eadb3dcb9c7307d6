/**
 * Deletes messages whose time is over, a few hundred at a time. Every process with a worker runs
 * {@link io.kodama.retention.Expiry}; the store lets one of them at it at a time, and what one did
 * not get to is found by the next.
 */
@NullMarked
package io.kodama.feature.compliance;

import org.jspecify.annotations.NullMarked;
