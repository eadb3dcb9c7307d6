/** The calendar of repeating messages: their rules, and the team's days off. It does no I/O. */
@NullMarked
package io.kodama.feature.scheduled.repeat;

import org.jspecify.annotations.NullMarked;
