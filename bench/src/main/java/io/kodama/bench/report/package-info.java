/** Benchmark results and their output: result.json, an HTML report with charts, and comparisons. */
@NullMarked
package io.kodama.bench.report;

import org.jspecify.annotations.NullMarked;
