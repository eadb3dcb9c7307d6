/**
 * Delivery reports ("Why was I not notified?") and test notifications. A report is computed on
 * request from the push log, the history of notification rules and delivery receipts, so a
 * suppressed notification writes nothing.
 */
@NullMarked
package io.kodama.feature.notifications.diagnostics;

import org.jspecify.annotations.NullMarked;
