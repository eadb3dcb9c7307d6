/** Adapter: samples within one process. */
@NullMarked
package io.kodama.platform.operations.memory;

import org.jspecify.annotations.NullMarked;
