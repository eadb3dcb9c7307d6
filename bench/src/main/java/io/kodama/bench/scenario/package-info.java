/** Benchmark scenarios. Each class defines one workload and the metrics that it reports. */
@NullMarked
package io.kodama.bench.scenario;

import org.jspecify.annotations.NullMarked;
