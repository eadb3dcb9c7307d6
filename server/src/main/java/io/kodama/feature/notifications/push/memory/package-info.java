/** The notification queue within a single process. */
@NullMarked
package io.kodama.feature.notifications.push.memory;

import org.jspecify.annotations.NullMarked;
