/**
 * The server under test (a single process, a local cluster or an existing URL), with its metrics
 * and resource usage.
 */
@NullMarked
package io.kodama.bench.target;

import org.jspecify.annotations.NullMarked;
