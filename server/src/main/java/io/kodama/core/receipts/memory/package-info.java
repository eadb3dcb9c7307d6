/** Delivery receipts for a single process. */
@NullMarked
package io.kodama.core.receipts.memory;

import org.jspecify.annotations.NullMarked;
