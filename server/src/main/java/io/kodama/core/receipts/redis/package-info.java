/** Delivery receipts in Redis, for a cluster. */
@NullMarked
package io.kodama.core.receipts.redis;

import org.jspecify.annotations.NullMarked;
