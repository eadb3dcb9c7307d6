/** Process samples within a single process. */
@NullMarked
package io.kodama.platform.operations.memory;

import org.jspecify.annotations.NullMarked;
