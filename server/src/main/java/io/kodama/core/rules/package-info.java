/** The rules for sending messages: blocked direct rooms, blocked words and slow mode. */
@NullMarked
package io.kodama.core.rules;

import org.jspecify.annotations.NullMarked;
