/**
 * The ports for storing messages, their changes and rooms, and their value types. All calls block
 * and run on virtual threads; never call them from an event loop. They throw {@link
 * io.kodama.platform.db.StoreUnavailableException} if the database is unreachable or times out.
 */
@NullMarked
package io.kodama.core.store;

import org.jspecify.annotations.NullMarked;
