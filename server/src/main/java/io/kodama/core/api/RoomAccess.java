package io.kodama.core.api;

import io.kodama.core.rest.Problem;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;

/**
 * Who may see and do what in a room. Whoever is not a member does not learn that it exists.
 * Channels are public: anyone may see that they are there and join; for everything else they are
 * not there either.
 */
public final class RoomAccess {

  private final RoomStore rooms;

  public RoomAccess(RoomStore rooms) {
    this.rooms = rooms;
  }

  /** A member's place; for anyone else the room is not there. */
  public Membership member(RoomId room, UserId user) {
    return rooms.membership(room, user).orElseThrow(RoomAccess::absent);
  }

  /** A member's place in a room whose members change: not a direct one. */
  public Membership memberOfChanging(RoomId room, UserId user) {
    Membership place = member(room, user);
    if (place.room().type() == RoomType.DIRECT) {
      throw Problem.notAllowed("a direct room stays as it is");
    }
    return place;
  }

  /** The place of somebody who administers the room; other members may not. */
  public Membership administrator(RoomId room, UserId user) {
    Membership membership = memberOfChanging(room, user);
    if (membership.role() == Role.MEMBER) {
      throw Problem.notAllowed("this is for the room's owner and admins");
    }
    return membership;
  }

  /** A channel, which anyone may see. */
  public Room channel(RoomId room) {
    return rooms
        .find(room)
        .filter(found -> found.type() == RoomType.CHANNEL)
        .orElseThrow(RoomAccess::absent);
  }

  public static Problem absent() {
    return Problem.notFound("room");
  }
}
