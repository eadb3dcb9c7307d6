/**
 * Times every operation through each interface, on small and large data. The operations are the
 * tables in this package's resources.
 */
@NullMarked
package io.kodama.bench.sweep;

import org.jspecify.annotations.NullMarked;
