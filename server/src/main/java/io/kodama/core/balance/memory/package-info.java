/** Adapter: the roster of the only worker there is. */
@NullMarked
package io.kodama.core.balance.memory;

import org.jspecify.annotations.NullMarked;
