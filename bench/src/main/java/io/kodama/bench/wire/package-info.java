/**
 * Minimal WebSocket and HTTP clients that keep the load generator cheaper than the server it
 * measures.
 */
@NullMarked
package io.kodama.bench.wire;

import org.jspecify.annotations.NullMarked;
