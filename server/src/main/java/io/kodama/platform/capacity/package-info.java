/**
 * Limits on the totals that clients can use. {@link io.kodama.platform.capacity.HeapShare} divides
 * the memory, and {@link io.kodama.platform.capacity.FairShare} divides concurrent work among
 * users. Depends on no other Kodama package.
 */
@NullMarked
package io.kodama.platform.capacity;

import org.jspecify.annotations.NullMarked;
