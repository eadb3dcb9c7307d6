package io.kodama.feature.groups;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Creates, changes and deletes groups, and manages the members of local groups. */
public record AdminGroupRoutes(
    GroupStore groups, UserStore users, LongSupplier ids, InstantSource clock) implements Routes {

  private static final int MAX_ROOMS = 1_000;

  @Override
  public List<Endpoint> endpoints() {
    String member = "/admin/groups/:group_id/members/:user_id";
    return List.of(
        Endpoint.of("POST", "/admin/groups", ADMIN_MANAGE, this::create)
            .audited(Action.GROUP_CREATED, Action.GROUP_CHANGED, Action.GROUP_MEMBER_ADDED),
        Endpoint.of("PATCH", "/admin/groups/:group_id", ADMIN_MANAGE, this::update)
            .readOnly(readOnlyFields())
            .audited(Action.GROUP_CHANGED, Action.GROUP_MEMBER_ADDED, Action.GROUP_MEMBER_REMOVED),
        Endpoint.of("DELETE", "/admin/groups/:group_id", ADMIN_MANAGE, this::delete)
            .audited(Action.GROUP_DELETED),
        Endpoint.of("PUT", member, ADMIN_MANAGE, request -> setMember(request, true))
            .audited(Action.GROUP_MEMBER_ADDED),
        Endpoint.of("DELETE", member, ADMIN_MANAGE, request -> setMember(request, false))
            .audited(Action.GROUP_MEMBER_REMOVED));
  }

  private ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inUpdate("group_id source")
        .changing("members_count")
        .readWith(
            request ->
                ApiResponse.ok(
                    GroupView.of(
                        groups
                            .find(request.idInPath("group_id"))
                            .orElseThrow(() -> ApiException.notFound("group")),
                        true)));
  }

  public record GroupRequest(
      @Nullable String handle, @Nullable String name, @Nullable List<@Nullable String> roomIds) {}

  private ApiResponse create(ApiRequest request) {
    GroupRequest body = request.body(GroupRequest.class);
    String handle = handle(RequestFields.required(body.handle(), "handle"));
    String name = name(RequestFields.required(body.name(), "name"));
    List<RoomId> rooms = body.roomIds() == null ? List.of() : rooms(body.roomIds());
    return groups.change(
        request.actor(),
        clock.instant(),
        writer -> {
          Group group =
              writer
                  .createLocal(ids.getAsLong(), handle, name)
                  .orElseThrow(AdminGroupRoutes::handleTaken);
          return ApiResponse.created(GroupView.of(writer.replaceRooms(group, rooms), true));
        });
  }

  private ApiResponse update(ApiRequest request) {
    GroupRequest body = request.body(GroupRequest.class);
    Optional<String> handle = Optional.ofNullable(body.handle()).map(AdminGroupRoutes::handle);
    Optional<String> name = Optional.ofNullable(body.name()).map(AdminGroupRoutes::name);
    List<RoomId> rooms = body.roomIds() == null ? null : rooms(body.roomIds());
    return change(
        request,
        (writer, before) -> {
          Group group = rooms == null ? before : writer.replaceRooms(before, rooms);
          group =
              writer
                  .rename(group, handle.orElse(group.handle()), name.orElse(group.name()))
                  .orElseThrow(AdminGroupRoutes::handleTaken);
          return ApiResponse.ok(GroupView.of(group, true));
        });
  }

  private ApiResponse delete(ApiRequest request) {
    return change(
        request,
        (writer, group) -> {
          writer.delete(group);
          return ApiResponse.noContent();
        });
  }

  private ApiResponse setMember(ApiRequest request, boolean member) {
    UserId user = request.userInPath();
    if (users.find(user).filter(found -> !found.isDeleted()).isEmpty()) {
      throw ApiException.notFound("user");
    }
    return change(
        request,
        (writer, group) -> {
          if (group.source() != GroupSource.LOCAL) {
            throw ApiException.of(
                ApiException.Code.MANAGED,
                "A directory manages the members of this group. Change them there.");
          }
          if (member) {
            writer.addMembers(group, List.of(user));
          } else {
            writer.removeMembers(group, List.of(user));
          }
          return ApiResponse.noContent();
        });
  }

  private ApiResponse change(ApiRequest request, GroupStore.GroupChange<ApiResponse> change) {
    return groups
        .changeGroup(request.idInPath("group_id"), request.actor(), clock.instant(), change)
        .orElseThrow(() -> ApiException.notFound("group"));
  }

  private static String handle(String text) {
    return Group.parseHandle(text).orElseThrow(() -> ApiException.invalid(Group.HANDLE_RULE));
  }

  private static String name(String text) {
    return Group.parseName(text).orElseThrow(() -> ApiException.invalid(Group.NAME_RULE));
  }

  private List<RoomId> rooms(List<@Nullable String> texts) {
    if (texts.size() > MAX_ROOMS) {
      throw ApiException.invalid("room_ids must have at most " + MAX_ROOMS + " items");
    }
    List<RoomId> rooms =
        texts.stream()
            .map(text -> RequestFields.room(text == null ? "" : text, "each item of room_ids"))
            .toList();
    Optional<RoomId> unlinkable = groups.findUnlinkableRoom(rooms);
    if (unlinkable.isPresent()) {
      throw ApiException.invalid(
          "room_ids contains " + unlinkable.get() + ", which is a direct room or does not exist");
    }
    return rooms;
  }

  private static ApiException handleTaken() {
    return ApiException.of(
        ApiException.Code.USERNAME_TAKEN,
        "A user or a group already has this name. Choose another handle.");
  }
}
