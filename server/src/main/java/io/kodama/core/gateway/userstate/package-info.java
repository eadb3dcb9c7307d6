/**
 * Frames about users: the presence and profiles that a connection watches, and its own user's read
 * markers and private state. {@code GuestFilter} hides the users that a guest may not see.
 */
@NullMarked
package io.kodama.core.gateway.userstate;

import org.jspecify.annotations.NullMarked;
