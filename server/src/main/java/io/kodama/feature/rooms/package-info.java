/** Rooms and channels: creating, joining, members, archiving and administration. */
@NullMarked
package io.kodama.feature.rooms;

import org.jspecify.annotations.NullMarked;
