package io.kodama.feature.users;

import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.PartRegistry;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserVisibility;
import io.kodama.feature.users.ProfileChangeStore.Changes;
import io.kodama.feature.users.ProfileChangeStore.Cursor;
import java.util.List;
import java.util.Map;

/**
 * Serves what a client may have missed while it was disconnected: private state and changed
 * profiles.
 */
record ReconnectRoutes(PartRegistry registry, ProfileChangeStore store, UserVisibility visibility)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me/state", Permission.READ, this::getState),
        Endpoint.of("GET", "/profile-changes", Permission.READ, this::listProfileChanges));
  }

  record ChangedProfiles(List<UserView> users, String nextCursor, boolean reset) {}

  private ApiResponse getState(ApiRequest request) {
    return registry.select(Part.Host.USER_STATE, Permission.READ, request).addTo(Map.of());
  }

  private ApiResponse listProfileChanges(ApiRequest request) {
    Changes changes = store.listSince(request.userId(), Cursor.parse(request.queryText("cursor")));
    List<UserView> users =
        changes.users().isEmpty()
            ? List.of()
            : visibility.findProfiles(request.userId(), changes.users()).stream()
                .map(UserView::of)
                .toList();
    return ApiResponse.ok(new ChangedProfiles(users, changes.next().encode(), changes.reset()));
  }
}
