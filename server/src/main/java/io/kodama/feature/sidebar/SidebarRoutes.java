package io.kodama.feature.sidebar;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.model.UserId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the caller's sidebar. */
record SidebarRoutes(SidebarStore store, ApiRateLimits limits, RoomChangePublisher publisher)
    implements Routes {
  private record ExpectedRevision(@Nullable Long rev) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of(
            "GET",
            "/users/me/sidebar",
            Permission.USER_READ,
            request -> ApiResponse.ok(store.find(request.userId()))),
        Endpoint.of("PUT", "/users/me/sidebar", Permission.USER_WRITE, this::replace)
            .notAudited(Exemption.PERSONAL));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.USER_STATE, "sidebar", "/users/me/sidebar"));
  }

  private ApiResponse replace(ApiRequest request) {
    UserId user = request.userId();
    long rev = RequestFields.seq(request.body(ExpectedRevision.class).rev(), "rev");
    Sidebar sidebar = Sidebar.parse(request.body().getBytes());
    // The request replaces the sidebar, so an omitted list would be erased.
    JsonNode body = request.body(JsonNode.class);
    requireList(body, "favorites");
    requireList(body, "sections").forEach(section -> requireList(section, "room_ids"));
    limits.checkMessageChange(user);
    SidebarStore.Versioned stored =
        store
            .replace(user, rev, sidebar)
            .orElseThrow(
                () ->
                    ApiException.of(
                        ApiException.Code.CHANGED,
                        "The sidebar has changed since this rev. Fetch it and apply the change again."));
    publisher.publishSidebarChange(user, stored.rev());
    return ApiResponse.ok(stored);
  }

  private static JsonNode requireList(JsonNode parent, String name) {
    return RequestFields.required(parent.hasNonNull(name) ? parent.get(name) : null, name);
  }
}
