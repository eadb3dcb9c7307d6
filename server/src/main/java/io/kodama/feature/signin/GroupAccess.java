package io.kodama.feature.signin;

import io.kodama.core.api.Arrivals;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Added;
import io.kodama.core.store.RoomStore.Removed;
import io.kodama.feature.signin.oidc.IdentityStore.Given;
import io.kodama.feature.signin.oidc.OutsideAccount.Groups;
import io.kodama.feature.users.People;
import io.kodama.feature.users.PeopleStore.Change;
import io.kodama.feature.users.PeopleStore.Outcome;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Grants room memberships and the administrator role from a user's groups at an identity provider,
 * and revokes them when the user leaves those groups. Other changes are preserved: rooms that the
 * user was invited to or left, and rights granted by an administrator.
 */
public final class GroupAccess {

  private final RoomStore rooms;
  private final People people;
  private final Arrivals arrivals;
  private final InstantSource clock;

  public GroupAccess(RoomStore rooms, People people, Arrivals arrivals, InstantSource clock) {
    this.rooms = rooms;
    this.people = people;
    this.arrivals = arrivals;
    this.clock = clock;
  }

  /**
   * Synchronizes the user's access with the groups.
   *
   * @param groups null if the groups are unknown, in which case nothing changes
   * @param before the access previously granted through groups
   * @return the access now granted through groups
   */
  Given apply(UserId user, @Nullable Groups groups, Given before, Actor by) {
    if (groups == null) {
      return before;
    }
    List<RoomId> given = new ArrayList<>();
    for (RoomId room : groups.rooms()) {
      if (before.rooms().contains(room) || joins(user, room)) {
        given.add(room);
      }
    }
    for (RoomId room : before.rooms()) {
      if (!groups.rooms().contains(room)
          && rooms.removeMember(room, user, clock.instant()) instanceof Removed.Left left) {
        arrivals.left(user, room, left);
      }
    }
    return new Given(given, administers(user, groups.admin(), before.admin(), by));
  }

  private boolean joins(UserId user, RoomId room) {
    if (rooms.membership(room, user).isPresent() || rooms.find(room).isEmpty()) {
      return false;
    }
    boolean added = rooms.putMember(room, user, Role.MEMBER, clock.instant()) == Added.ADDED;
    if (added) {
      arrivals.tell(user, List.of(room));
    }
    return added;
  }

  private boolean administers(UserId user, boolean wanted, boolean given, Actor by) {
    if (wanted == given) {
      return given;
    }
    Change change =
        new Change(Optional.empty(), Optional.empty(), Optional.of(wanted), Optional.empty());
    boolean done = people.change(user, change, by) instanceof Outcome.Done;
    return done ? wanted : given;
  }
}
