package io.kodama.feature.groups;

import static io.kodama.core.rest.Permission.ADMIN_READ;
import static io.kodama.core.rest.Permission.USER_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore.User;
import io.kodama.platform.db.Slice;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lists groups and their members. */
record GroupRoutes(GroupStore groups, CoreStores stores, RoomAccess access, RoomViews views)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of(
            "GET",
            "/groups",
            USER_READ,
            withoutGuests(request -> list(request, request.requireUser().admin()))),
        Endpoint.of(
            "GET", "/groups/:group_id/members", USER_READ, withoutGuests(this::listMembers)),
        Endpoint.of("GET", "/users/me/groups", USER_READ, this::listOwn),
        Endpoint.of("GET", "/admin/groups", ADMIN_READ, request -> list(request, true)),
        Endpoint.of("GET", "/admin/groups/:group_id/members", ADMIN_READ, this::listMembers));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.USER_STATE, "groups", "/users/me/groups"));
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record GroupPage(List<GroupView> groups, @Nullable String nextCursor) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record MemberPage(List<UserView> users, @Nullable String nextCursor) {}

  private Endpoint.Handler withoutGuests(Endpoint.Handler handler) {
    return request -> {
      access.requireNonGuest(request.userId());
      return handler.handle(request);
    };
  }

  private ApiResponse list(ApiRequest request, boolean withRooms) {
    String query = Objects.requireNonNullElse(request.queryText("query"), "");
    Slice<Group> page = groups.search(query, request.queryText("cursor"), request.limit(200, 50));
    return ApiResponse.ok(
        new GroupPage(
            page.items().stream().map(group -> GroupView.of(group, withRooms)).toList(),
            page.nextCursor()));
  }

  private ApiResponse listOwn(ApiRequest request) {
    List<Group> own = groups.listByMember(request.userId());
    if (!own.isEmpty() && stores.visibility().isGuest(request.userId())) {
      own = List.of();
    }
    return ApiResponse.ok(
        new GroupPage(own.stream().map(group -> GroupView.of(group, false)).toList(), null));
  }

  private ApiResponse listMembers(ApiRequest request) {
    long group = request.idInPath("group_id");
    if (!groups.exists(group)) {
      throw ApiException.notFound("group");
    }
    Slice<User> page =
        groups.listMembers(group, request.queryText("cursor"), request.limit(200, 50));
    return ApiResponse.ok(new MemberPage(views.users(page.items()), page.nextCursor()));
  }
}
