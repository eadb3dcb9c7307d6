/** Rooms, memberships and each member's read state in PostgreSQL. */
@NullMarked
package io.kodama.core.room;

import org.jspecify.annotations.NullMarked;
