/**
 * Simulated users and rooms, message scheduling, and the ledger that tracks every message until the
 * run is reconciled.
 */
@NullMarked
package io.kodama.bench.load;

import org.jspecify.annotations.NullMarked;
