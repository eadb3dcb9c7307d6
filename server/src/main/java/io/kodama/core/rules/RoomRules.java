package io.kodama.core.rules;

import io.kodama.model.PostsFrom;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.Set;

/**
 * The sending rules of one room.
 *
 * @param blocked whether it is a direct room in which one user has blocked the other
 * @param slowMode the minimum time between a member's messages, or zero
 * @param admins the owner and the room admins; empty if the room has no rule that exempts them
 */
record RoomRules(boolean blocked, Duration slowMode, PostsFrom postsFrom, Set<UserId> admins) {
  static final RoomRules NONE = new RoomRules(false, Duration.ZERO, PostsFrom.MEMBERS, Set.of());
}
