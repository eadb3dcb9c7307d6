/** Bulk-loads a large message history and reads its pages like a client. */
@NullMarked
package io.kodama.bench.history;

import org.jspecify.annotations.NullMarked;
