/** Measures the published benchmarks and generates their page in the manual. */
@NullMarked
package io.kodama.bench.publish;

import org.jspecify.annotations.NullMarked;
