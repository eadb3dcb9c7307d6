/**
 * Port: which messages some device of a user has shown, by what the device says ({@code
 * delivered}). Kept for as long as it can matter to a notification, and no loss: who does not know
 * of a receipt notifies once too often. Adapters: {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.core.receipts;

import org.jspecify.annotations.NullMarked;
