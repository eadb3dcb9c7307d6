/**
 * Port that delivers committed facts to the gateways that hold the affected users.
 *
 * <p>Everything sent here is a hint. It may be lost, but it is never reordered relative to other
 * hints from the same publisher to the same gateway, except for read, typing and revision signals.
 * The store is the source of truth. A receiver that may have missed a hint is notified ({@link
 * io.kodama.core.delivery.DeliveryInbox.Receiver#onPossibleLoss}) and reconciles. Adapters: {@code
 * .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.core.delivery;

import org.jspecify.annotations.NullMarked;
