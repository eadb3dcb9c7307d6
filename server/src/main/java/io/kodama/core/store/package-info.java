/**
 * Durable storage of messages and their order, rooms, members, users, tokens and cursors. All calls
 * block and run on virtual threads; never call them from an event loop. They throw {@link
 * io.kodama.platform.db.StoreUnavailableException} if the database is unreachable or times out.
 */
@NullMarked
package io.kodama.core.store;

import org.jspecify.annotations.NullMarked;
