/** Writes push notifications to the server log, for development. */
@NullMarked
package io.kodama.feature.notifications.push.log;

import org.jspecify.annotations.NullMarked;
