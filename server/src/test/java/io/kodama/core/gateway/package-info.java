/** The gateway with a real database, worker and socket, and everything else in one process. */
@NullMarked
package io.kodama.core.gateway;

import org.jspecify.annotations.NullMarked;
