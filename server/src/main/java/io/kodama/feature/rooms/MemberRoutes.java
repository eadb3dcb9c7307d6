package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.api.ApplicationFieldsView;
import io.kodama.core.api.HistoryParts;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.Profile;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Member;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.user.ApplicationUserStore;
import io.kodama.core.user.ProfileStore;
import io.kodama.model.ApplicationFields;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Manages room members. The owner and room admins add and remove members. With {@code
 * members_manage}, other members can also add colleagues. Only the owner appoints, demotes or
 * removes room admins. The owner cannot be demoted or removed, and can only leave or transfer
 * ownership. In a managed room, only the backend adds and removes members.
 */
public record MemberRoutes(
    RoomStore rooms,
    ProfileStore profiles,
    MembershipSourceStore sources,
    ApplicationUserStore applicationUsers,
    RoomAccess access,
    MembershipService memberships,
    RoomAdminService roomAdmin)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/members", READ, this::list),
        Endpoint.of("PUT", "/rooms/:room_id/members/:user_id", USER_WRITE, this::put)
            .audited(Action.MEMBER_ADDED, Action.MEMBER_ROLE_CHANGED, Action.ROOM_HANDED_OVER),
        Endpoint.of("DELETE", "/rooms/:room_id/members/:user_id", USER_WRITE, this::remove)
            .audited(Action.MEMBER_REMOVED, Action.MEMBER_ROLE_CHANGED),
        Endpoint.of(
                "PUT", "/rooms/:room_id/direct-members/:user_id", USER_WRITE, this::addDirectSource)
            .audited(Action.MEMBER_SOURCE_CHANGED),
        Endpoint.of(
                "DELETE",
                "/rooms/:room_id/direct-members/:user_id",
                USER_WRITE,
                this::removeDirectSource)
            .audited(Action.MEMBER_SOURCE_CHANGED));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.HISTORY, "members", "/rooms/:room_id/members"));
  }

  public record PutMemberRequest(@Nullable String role) {}

  /**
   * @param sources null if they are hidden from the caller, or the page uses no groups
   * @param profile serialized inline
   * @param application null unless the room is managed
   */
  record MemberView(
      UserId userId,
      String username,
      String displayName,
      Role role,
      Instant joinedAt,
      long readSeq,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<MembershipSource> sources,
      @JsonUnwrapped Profile profile,
      @JsonUnwrapped @Nullable ApplicationFieldsView application) {

    static MemberView of(
        Member member,
        @Nullable List<MembershipSource> sources,
        @Nullable ApplicationFields application) {
      return new MemberView(
          member.userId(),
          member.username(),
          member.displayName(),
          member.role(),
          member.joinedAt(),
          member.readSeq(),
          sources,
          member.profile(),
          ApplicationFieldsView.of(application));
    }
  }

  record Page(
      List<MemberView> members,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hasGuests,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor)
      implements HistoryParts.MemberList {

    @Override
    public Set<UserId> userIds() {
      return members.stream().map(MemberView::userId).collect(Collectors.toSet());
    }
  }

  private ApiResponse list(ApiRequest request) {
    RoomId id = request.roomInPath();
    Room room = access.requireMember(id, request.userId()).room();
    RoomStore.MemberPage page =
        rooms.listMemberPage(id, request.queryText("cursor"), request.limit(500, 100));
    List<Member> found = page.members().items();
    Map<UserId, List<MembershipSource>> visible =
        page.usesGroups()
            ? sources.list(request.userId(), id, found.stream().map(Member::userId).toList())
            : Map.of();
    Map<UserId, ApplicationFields> application =
        room.managed()
            ? applicationUsers.find(found.stream().map(Member::userId).toList())
            : Map.of();
    List<MemberView> members =
        found.stream()
            .map(
                member ->
                    MemberView.of(
                        member,
                        visible.get(member.userId()),
                        restrict(request, member, application.get(member.userId()))))
            .toList();
    return ApiResponse.ok(new Page(members, page.hasGuests(), page.members().nextCursor()));
  }

  /** An external ID is often an email address, so only its user and the backend see it. */
  private static @Nullable ApplicationFields restrict(
      ApiRequest request, Member member, @Nullable ApplicationFields fields) {
    return fields == null
            || request.caller().isBackend()
            || member.userId().equals(request.userId())
        ? fields
        : new ApplicationFields(null, fields.data());
  }

  private ApiResponse put(ApiRequest request) {
    RoomId id = request.roomInPath();
    Optional<Room> managed = findManagedRoom(request);
    if (managed.isPresent()) {
      return addAsBackend(request, managed.get());
    }
    Membership actor = access.requireEditor(request);
    Role requestedRole = parseRole(request.body(PutMemberRequest.class).role());
    UserId user = request.userInPath();
    Optional<Role> currentRole =
        user.equals(actor.userId())
            ? Optional.of(actor.role())
            : rooms.findMembership(id, user).map(Membership::role);
    if (currentRole.isPresent() && currentRole.get() == requestedRole) {
      return ApiResponse.noContent();
    }
    if (requestedRole != Role.MEMBER || currentRole.isPresent()) {
      access.guard().require(actor, new RoomAction.ChangeRole());
    }
    if (currentRole.isEmpty()) {
      access.guard().require(actor, new RoomAction.AddMember(user));
    }
    if (requestedRole != Role.MEMBER && profiles.getProfile(user).bot()) {
      throw ApiException.notAllowed("A bot cannot be a room owner or room admin.");
    }
    if (requestedRole == Role.OWNER) {
      roomAdmin.transferOwnership(id, user, request.actor());
      return ApiResponse.noContent();
    }
    RoomStore.PutMemberResult result =
        currentRole.isPresent()
            ? memberships.changeRole(id, user, requestedRole)
            : memberships.put(id, user, requestedRole, request.userId());
    return toResponse(result);
  }

  /** Returns the room if the caller is its backend, which may act for any user. */
  private Optional<Room> findManagedRoom(ApiRequest request) {
    return request.caller().isBackend()
        ? rooms.find(request.roomInPath()).filter(Room::managed)
        : Optional.empty();
  }

  private ApiResponse addAsBackend(ApiRequest request, Room room) {
    if (parseRole(request.body(PutMemberRequest.class).role()) != Role.MEMBER) {
      throw RoomAdminService.noRolesInManagedRoom();
    }
    UserId user = request.userInPath();
    access
        .guard()
        .require(room, request.userId(), ActingAs.BACKEND, new RoomAction.AddMember(user));
    return toResponse(memberships.put(room.roomId(), user, Role.MEMBER, request.userId()));
  }

  private static ApiResponse toResponse(RoomStore.PutMemberResult result) {
    switch (result) {
      case ADDED, ROLE_CHANGED, UNCHANGED -> {}
      case BANNED -> throw RoomAccess.banned();
      case OWNS_IT -> throw ownerRoleIsFixed();
      case UNKNOWN_USER -> throw ApiException.notFound("user");
    }
    return ApiResponse.noContent();
  }

  private ApiResponse addDirectSource(ApiRequest request) {
    access.require(request.roomInPath(), request.userId(), new RoomAction.SetDirectSource(true));
    if (request.userInPath().equals(request.userId())) {
      throw ApiException.notAllowed(
          "You cannot make your own membership direct. Ask another room admin.");
    }
    return setDirect(request, true);
  }

  private ApiResponse removeDirectSource(ApiRequest request) {
    requireRemovable(request);
    access.require(request.roomInPath(), request.userId(), new RoomAction.SetDirectSource(false));
    return setDirect(request, false);
  }

  private ApiResponse setDirect(ApiRequest request, boolean direct) {
    return switch (memberships.setDirect(request.roomInPath(), request.userInPath(), direct)) {
      case CHANGED, UNCHANGED -> ApiResponse.noContent();
      case NOT_MEMBER -> throw ApiException.notFound("room member");
      case ONLY_SOURCE ->
          throw ApiException.invalid(
              "No group gives this member access to the room. Remove the member instead.");
    };
  }

  private ApiResponse remove(ApiRequest request) {
    if (findManagedRoom(request).isEmpty()) {
      requireRemovable(request);
    }
    memberships.remove(request.roomInPath(), request.userInPath(), request.userId());
    return ApiResponse.noContent();
  }

  private void requireRemovable(ApiRequest request) {
    RoomId id = request.roomInPath();
    Membership actor = access.require(id, request.userId(), new RoomAction.Leave());
    UserId user = request.userInPath();
    if (!user.equals(request.userId())) {
      access.guard().require(actor, new RoomAction.Administer());
      Role role =
          rooms
              .findMembership(id, user)
              .orElseThrow(() -> ApiException.notFound("room member"))
              .role();
      access.guard().require(actor, new RoomAction.RemoveMember(role));
    }
  }

  private static ApiException ownerRoleIsFixed() {
    return ApiException.notAllowed(
        "The room owner's role cannot be changed. Transfer ownership first.");
  }

  private static Role parseRole(@Nullable String text) {
    return switch (RequestFields.required(text, "role")) {
      case "member" -> Role.MEMBER;
      case "admin" -> Role.ADMIN;
      case "owner" -> Role.OWNER;
      default -> throw ApiException.invalid("role must be member, admin or owner");
    };
  }
}
