package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.api.Announcements;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomNews;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Profile;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Member;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.user.ProfileStore;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Manages room members. The owner and room admins add and remove members. Only the owner appoints,
 * demotes or removes room admins. The owner cannot be demoted or removed, and can only leave or
 * transfer ownership.
 */
public final class MemberRoutes implements Routes {

  private final RoomStore rooms;
  private final ProfileStore profiles;
  private final RoomAccess access;
  private final Announcements announcements;
  private final RoomNews news;
  private final RoomCare care;
  private final InstantSource clock;

  public MemberRoutes(
      RoomStore rooms,
      ProfileStore profiles,
      RoomAccess access,
      Announcements announcements,
      RoomNews news,
      RoomCare care,
      InstantSource clock) {
    this.rooms = rooms;
    this.profiles = profiles;
    this.access = access;
    this.announcements = announcements;
    this.news = news;
    this.care = care;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/members", READ, this::list),
        Endpoint.of("PUT", "/rooms/:room_id/members/:user_id", USER_WRITE, this::put),
        Endpoint.of("DELETE", "/rooms/:room_id/members/:user_id", USER_WRITE, this::remove));
  }

  public record Wanted(@Nullable String role) {}

  /**
   * @param profile serialized inline
   */
  record MemberView(
      UserId userId,
      String username,
      String displayName,
      Role role,
      Instant joinedAt,
      long readSeq,
      @JsonUnwrapped Profile profile) {

    static MemberView of(Member member, Profile profile) {
      return new MemberView(
          member.userId(),
          member.username(),
          member.displayName(),
          member.role(),
          member.joinedAt(),
          member.readSeq(),
          profile);
    }
  }

  record Page(
      List<MemberView> members,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  private Answer list(Call call) {
    RoomId id = call.roomInPath();
    access.member(id, call.userId());
    Slice<Member> slice = rooms.members(id, call.text("cursor"), call.limit(500, 100));
    Map<UserId, Profile> known =
        profiles.profiles(slice.items().stream().map(Member::userId).toList());
    List<MemberView> members =
        slice.items().stream()
            .map(one -> MemberView.of(one, known.getOrDefault(one.userId(), Profile.EMPTY)))
            .toList();
    return Answer.ok(new Page(members, slice.nextCursor()));
  }

  private Answer put(Call call) {
    RoomId id = call.roomInPath();
    Membership actor = access.administrator(id, call.userId());
    Role wanted = role(call.body(Wanted.class).role());
    UserId user = call.userInPath();
    Optional<Role> present = rooms.membership(id, user).map(Membership::role);
    if (present.isPresent() && present.get() == wanted) {
      return Answer.done();
    }
    if (wanted != Role.MEMBER && profiles.profile(user).bot()) {
      throw Problem.notAllowed("a bot looks after no room");
    }
    if (wanted == Role.OWNER) {
      if (actor.role() != Role.OWNER) {
        throw Problem.notAllowed("only the owner hands a room over");
      }
      care.handOver(id, user, call.actor());
      return Answer.done();
    }
    if (present.isPresent() && present.get() == Role.OWNER) {
      throw ownerStays();
    }
    if (actor.role() != Role.OWNER && (wanted == Role.ADMIN || present.isPresent())) {
      throw Problem.notAllowed("only the owner makes admins or ends that");
    }
    switch (rooms.putMember(id, user, wanted, call.userId(), clock.instant())) {
      case ADDED -> {
        rooms
            .find(id)
            .ifPresent(room -> announcements.changed(Announcements.added(room, List.of(user))));
        news.membersChanged(id);
      }
      case ROLE_CHANGED -> announcements.changed(new RoomChange.RoleChanged(id, user, wanted));
      case UNCHANGED -> {}
      case OWNS_IT -> throw ownerStays();
      case UNKNOWN_USER -> throw Problem.notFound("user");
    }
    return Answer.done();
  }

  private Answer remove(Call call) {
    RoomId id = call.roomInPath();
    Membership actor = access.memberOfChanging(id, call.userId());
    UserId user = call.userInPath();
    if (!user.equals(call.userId())) {
      if (actor.role() == Role.MEMBER) {
        throw Problem.notAllowed("the room's owner and admins remove members");
      }
      Role role =
          rooms
              .membership(id, user)
              .orElseThrow(() -> Problem.notFound("member of this room"))
              .role();
      if (role == Role.OWNER) {
        throw Problem.notAllowed("the owner can only leave");
      }
      if (role == Role.ADMIN && actor.role() != Role.OWNER) {
        throw Problem.notAllowed("only the owner removes admins");
      }
    }
    announcements.removed(id, user, rooms.removeMember(id, user, call.userId(), clock.instant()));
    news.membersChanged(id);
    return Answer.done();
  }

  private static Problem ownerStays() {
    return Problem.notAllowed("the owner's role cannot be changed");
  }

  private static Role role(@Nullable String text) {
    return switch (Fields.required(text, "role")) {
      case "member" -> Role.MEMBER;
      case "admin" -> Role.ADMIN;
      case "owner" -> Role.OWNER;
      default -> throw Problem.invalid("role must be member, admin or owner");
    };
  }
}
