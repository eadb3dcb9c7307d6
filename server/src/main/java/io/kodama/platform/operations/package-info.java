/**
 * What an operator sees at a glance: every process and what the system did over the last quarter of
 * an hour ({@link io.kodama.operations.Samples}), from the metrics that each keeps anyway. The port
 * is {@link io.kodama.operations.SampleBoard}; adapters: {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.platform.operations;

import org.jspecify.annotations.NullMarked;
