package io.kodama.feature.saved;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.MessageList;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.model.MessageId;
import java.util.List;

/** Manages the caller's saved messages. */
record SavedMessageRoutes(
    SavedMessageStore store,
    MessageChangeStore changes,
    ApiRateLimits limits,
    RoomChangePublisher publisher)
    implements Routes {

  private static final String ITEM_PATH = "/saved/:message_id";

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/saved", READ, this::list),
        Endpoint.of("PUT", ITEM_PATH, WRITE, this::save),
        Endpoint.of("DELETE", ITEM_PATH, WRITE, this::remove));
  }

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(
        MessageList.of(
            store.list(request.userId(), request.queryText("cursor"), request.limit(200, 50)),
            request.userId(),
            changes));
  }

  private ApiResponse save(ApiRequest request) {
    MessageId message = messageInPath(request);
    limits.checkMessageChange(request.userId());
    return switch (store.save(request.userId(), message)) {
      case DONE -> publishChange(request);
      case DELETED -> throw ApiException.of(Code.DELETED, "The message was deleted.");
      case NO_MESSAGE -> throw ApiException.notFound("message");
    };
  }

  private ApiResponse remove(ApiRequest request) {
    MessageId message = messageInPath(request);
    limits.checkMessageChange(request.userId());
    if (!store.remove(request.userId(), message)) {
      throw ApiException.notFound("message");
    }
    return publishChange(request);
  }

  private ApiResponse publishChange(ApiRequest request) {
    publisher.publishStateChange(request.userId(), Topic.SAVED, null);
    return ApiResponse.noContent();
  }

  private static MessageId messageInPath(ApiRequest request) {
    return MessageId.parse(request.path().getOrDefault("message_id", ""))
        .orElseThrow(() -> ApiException.notFound("message"));
  }
}
