package io.kodama.feature.signin;

import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.core.store.RoomStore.RemoveMemberResult;
import io.kodama.feature.groups.DirectoryGroups;
import io.kodama.feature.signin.oidc.ExternalIdentity;
import io.kodama.feature.signin.oidc.ExternalIdentity.Groups;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.GroupGrants;
import io.kodama.feature.users.UserAdminService;
import io.kodama.feature.users.UserAdminStore.Update;
import io.kodama.feature.users.UserAdminStore.UpdateResult;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Grants room memberships and the administrator role from a user's groups at an identity provider,
 * and revokes them when the user leaves those groups. Other changes are preserved: rooms that the
 * user was invited to or left, and rights granted by an administrator.
 */
record GroupSynchronizer(
    RoomStore rooms,
    UserAdminService userService,
    MembershipPublisher membershipPublisher,
    DirectoryGroups userGroups,
    InstantSource clock) {

  /** Mirrors the identity's groups as user groups. Each provider has its own groups. */
  void mirror(UserId user, ExternalIdentity identity, Actor actor) {
    Groups groups = identity.groups();
    List<String> names = groups == null ? null : groups.names();
    if (names != null) {
      String prefix = identity.provider() + ":";
      userGroups.replaceForUser(
          user,
          prefix,
          names.stream().collect(Collectors.toMap(name -> prefix + name, name -> name)),
          actor);
    }
  }

  /**
   * Synchronizes the user's access with the groups.
   *
   * @param groups null if the groups are unknown, in which case nothing changes
   * @param before the access previously granted through groups
   * @return the access now granted through groups
   */
  GroupGrants apply(UserId user, @Nullable Groups groups, GroupGrants before, Actor actor) {
    if (groups == null) {
      return before;
    }
    List<RoomId> granted = new ArrayList<>();
    for (RoomId room : groups.rooms()) {
      if (before.rooms().contains(room) || tryJoin(user, room)) {
        granted.add(room);
      }
    }
    for (RoomId room : before.rooms()) {
      if (!groups.rooms().contains(room)
          && !userGroups.store().takeOverMembership(room, user)
          && rooms.removeMember(room, user, clock.instant())
              instanceof RemoveMemberResult.Left left) {
        membershipPublisher.publishLeft(user, room, left);
      }
    }
    return new GroupGrants(granted, syncAdminRole(user, groups.admin(), before.admin(), actor));
  }

  private boolean tryJoin(UserId user, RoomId room) {
    if (rooms.findMembership(room, user).isPresent() || rooms.find(room).isEmpty()) {
      return false;
    }
    boolean added =
        rooms.putMember(room, user, Role.MEMBER, clock.instant()) == PutMemberResult.ADDED;
    if (added) {
      membershipPublisher.publishJoined(user, List.of(room));
    }
    return added;
  }

  private boolean syncAdminRole(UserId user, boolean required, boolean granted, Actor actor) {
    if (required == granted) {
      return granted;
    }
    Update change =
        new Update(Optional.empty(), Optional.empty(), Optional.of(required), Optional.empty());
    boolean done = userService.update(user, change, actor) instanceof UpdateResult.Done;
    return done ? required : granted;
  }
}
