/** Delivery receipts for a single process. */
@NullMarked
package io.kodama.core.deliveryreceipts.memory;

import org.jspecify.annotations.NullMarked;
