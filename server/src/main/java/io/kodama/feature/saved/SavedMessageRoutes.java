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

  private ApiResponse list(ApiRequest call) {
    return ApiResponse.ok(
        MessageList.of(
            store.list(call.userId(), call.queryText("cursor"), call.limit(200, 50)),
            call.userId(),
            changes));
  }

  private ApiResponse save(ApiRequest call) {
    MessageId message = messageInPath(call);
    limits.checkMessageChange(call.userId());
    return switch (store.save(call.userId(), message)) {
      case DONE -> publishChange(call);
      case DELETED -> throw ApiException.of(Code.DELETED, "the message was deleted");
      case NO_MESSAGE -> throw ApiException.notFound("message");
    };
  }

  private ApiResponse remove(ApiRequest call) {
    MessageId message = messageInPath(call);
    limits.checkMessageChange(call.userId());
    if (!store.remove(call.userId(), message)) {
      throw ApiException.notFound("message");
    }
    return publishChange(call);
  }

  private ApiResponse publishChange(ApiRequest call) {
    publisher.publishStateChange(call.userId(), Topic.SAVED, null);
    return ApiResponse.noContent();
  }

  private static MessageId messageInPath(ApiRequest call) {
    return MessageId.parse(call.path().getOrDefault("message_id", ""))
        .orElseThrow(() -> ApiException.notFound("message"));
  }
}
