/**
 * The operations overview: the state of every process and the system's activity over the last 15
 * minutes ({@link io.kodama.platform.operations.SystemSampler}), derived from each process's
 * metrics. Processes share samples through {@link
 * io.kodama.platform.operations.ProcessSampleRegistry}. Adapters: {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.platform.operations;

import org.jspecify.annotations.NullMarked;
