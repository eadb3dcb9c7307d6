/** Adapter: notices handed over within one process. */
@NullMarked
package io.kodama.feature.notifications.push.memory;

import org.jspecify.annotations.NullMarked;
