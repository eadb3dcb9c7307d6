package io.kodama.core.api;

import io.kodama.core.permissions.TeamPermissions;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.Caller;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.rules.Rule;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.user.UserVisibility;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.util.function.Supplier;

/**
 * Checks access to rooms. Non-members get 404, so they cannot learn that a room exists. Any user
 * except a guest can find, preview and join a channel, but all other operations on it also return
 * 404 to non-members.
 */
public record RoomAccess(
    RoomStore rooms, UserVisibility visibility, RoomGuard guard, TeamPermissions permissions) {

  private static final ScopedValue<Membership> CHECKED = ScopedValue.newInstance();

  /**
   * Runs read-only work in which {@link #requireMember} reuses a membership that this request has
   * read.
   */
  static <T> T reusing(Membership member, Supplier<T> work) {
    return ScopedValue.where(CHECKED, member).call(work::get);
  }

  /** Returns the user's membership, or throws 404. */
  public Membership requireMember(RoomId room, UserId user) {
    if (CHECKED.isBound()) {
      Membership checked = CHECKED.get();
      if (checked.room().roomId().equals(room) && checked.userId().equals(user)) {
        return checked;
      }
    }
    return rooms.findMembership(room, user).orElseThrow(RoomAccess::notFound);
  }

  /**
   * Like {@link #requireMember}, but also admits a bot that may post without joining. Use it only
   * for the bot's own messages.
   */
  public Membership requireAuthor(RoomId room, UserId bot) {
    return rooms
        .findMembership(room, bot)
        .or(() -> rooms.findOutsider(room, bot))
        .orElseThrow(RoomAccess::notFound);
  }

  /**
   * Authorizes a read of the room in the path. With {@code preview=true}, the caller need not be a
   * member of a public channel.
   */
  public Membership requireReader(ApiRequest request) {
    RoomId room = request.roomInPath();
    UserId user = request.userId();
    return request.queryFlag("preview")
        ? rooms
            .findMembership(room, user)
            .or(() -> rooms.findPreview(room, user))
            .orElseThrow(RoomAccess::notFound)
        : requireMember(room, user);
  }

  /** Returns the membership of a user who may perform the action. */
  public Membership require(RoomId room, UserId user, RoomAction action) {
    Membership member = requireMember(room, user);
    guard.require(member, action);
    return member;
  }

  /** Checks an action in the room of the path, with the caller's {@link TeamPermission}s. */
  public void require(ApiRequest request, RoomAction action) {
    guardFor(request.requireUser())
        .require(requireMember(request.roomInPath(), request.userId()), action);
  }

  /**
   * Returns the membership of a room admin, or of any member of a room that has equal rights or
   * {@code members_manage}. The caller must still check each change.
   */
  public Membership requireEditor(ApiRequest request) {
    Membership member = requireMember(request.roomInPath(), request.userId());
    if (!member.room().membersManage() && !rooms.hasEqualRights(member.room())) {
      guard.require(request.caller(), member, new RoomAction.Administer());
    }
    return member;
  }

  /** Returns a guard for actions that need a {@link TeamPermission}. */
  public RoomGuard guardFor(Caller.Person caller) {
    return new RoomGuard(guard.rules(), permissions.exceptInvitations(caller.grantee()));
  }

  /** Returns a channel of which the user is not a member. It is hidden from guests. */
  public Room requireChannel(RoomId room, UserId user) {
    return rooms
        .find(room)
        .filter(found -> found.type() == RoomType.CHANNEL && !visibility.isGuest(user))
        .orElseThrow(RoomAccess::notFound);
  }

  /** Throws 403 for a guest. For operations outside rooms. */
  public void requireNonGuest(UserId user) {
    if (visibility.isGuest(user)) {
      throw RoomGuard.toProblem(Rule.GUEST);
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
    return RoomGuard.toProblem(Rule.BANNED);
  }
}
