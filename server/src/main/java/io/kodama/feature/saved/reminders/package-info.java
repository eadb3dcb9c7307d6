/** Sends the reminders of saved messages. */
@NullMarked
package io.kodama.feature.saved.reminders;

import org.jspecify.annotations.NullMarked;
