/** Measures how the work of a cluster divides among its processes, and sizes larger clusters. */
@NullMarked
package io.kodama.bench.scale;

import org.jspecify.annotations.NullMarked;
