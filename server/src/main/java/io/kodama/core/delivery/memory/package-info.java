/**
 * In-memory adapter for delivery within one process. No hints are lost, and one thread calls the
 * receiver in order.
 */
@NullMarked
package io.kodama.core.delivery.memory;

import org.jspecify.annotations.NullMarked;
