package io.kodama.feature.mentions;

import static io.kodama.core.rest.Permission.READ;

import io.kodama.core.api.MessageList;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore;
import java.util.List;

/** Lists the messages that mention the caller. */
record MentionRoutes(MentionStore store, MessageChangeStore changes) implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/mentions", READ, this::list));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.USER_STATE, "mentions", "/mentions"));
  }

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(
        MessageList.of(
            store.list(request.userId(), request.queryText("cursor"), request.limit(200, 50)),
            request.viewer(),
            changes));
  }
}
