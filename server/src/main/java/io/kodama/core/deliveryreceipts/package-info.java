/**
 * Delivery receipts: the messages that a user's device reports as shown ({@code delivered}). They
 * are kept as long as they can affect a notification. Losing one is harmless and causes only a
 * redundant notification. Adapters: {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.core.deliveryreceipts;

import org.jspecify.annotations.NullMarked;
