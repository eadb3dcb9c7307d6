/** In-memory adapter: the registry of a single worker. */
@NullMarked
package io.kodama.core.balance.memory;

import org.jspecify.annotations.NullMarked;
