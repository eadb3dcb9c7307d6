/** Delivery receipts in Redis, for a cluster. */
@NullMarked
package io.kodama.core.deliveryreceipts.redis;

import org.jspecify.annotations.NullMarked;
