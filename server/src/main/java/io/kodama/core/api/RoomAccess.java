package io.kodama.core.api;

import io.kodama.core.rest.ApiException;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.user.UserVisibility;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;

/**
 * Checks access to rooms. Non-members get 404, so they cannot learn that a room exists. Any user
 * except a guest can find and join a channel, but all other operations on it also return 404 to
 * non-members.
 */
public record RoomAccess(RoomStore rooms, UserVisibility visibility) {

  /** Returns the user's membership, or throws 404. */
  public Membership requireMember(RoomId room, UserId user) {
    return rooms.findMembership(room, user).orElseThrow(RoomAccess::notFound);
  }

  /** Returns the user's membership, and rejects direct rooms, whose members are fixed. */
  public Membership requireNonDirectMember(RoomId room, UserId user) {
    Membership membership = requireMember(room, user);
    if (membership.room().type() == RoomType.DIRECT) {
      throw ApiException.notAllowed("Direct rooms cannot be changed.");
    }
    return membership;
  }

  /** Returns the membership of the owner or a room admin, and rejects other members. */
  public Membership requireAdmin(RoomId room, UserId user) {
    Membership membership = requireNonDirectMember(room, user);
    if (membership.role() == Role.MEMBER) {
      throw ApiException.notAllowed("Only the room owner and room admins can do this.");
    }
    return membership;
  }

  /** Returns a channel of which the user is not a member. It is hidden from guests. */
  public Room requireChannel(RoomId room, UserId user) {
    return rooms
        .find(room)
        .filter(found -> found.type() == RoomType.CHANNEL && !visibility.isGuest(user))
        .orElseThrow(RoomAccess::notFound);
  }

  /** Throws 403 for a guest. */
  public void requireNonGuest(UserId user) {
    if (visibility.isGuest(user)) {
      throw ApiException.notAllowed("Guests cannot do this. Ask a member of the team.");
    }
  }

  /** Throws 404 if the user does not exist or is hidden from the viewer. */
  public void requireVisible(UserId viewer, UserId user) {
    if (!visibility.canSee(viewer, user)) {
      throw ApiException.notFound("user");
    }
  }

  public static ApiException notFound() {
    return ApiException.notFound("room");
  }

  public static ApiException banned() {
    return ApiException.of(
        ApiException.Code.BANNED,
        "The user is banned from this room. A room admin can lift the ban.");
  }
}
