package io.kodama.feature.saved;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.MessageList;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.Exemption;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ListedMessage;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.model.MessageId;
import io.kodama.platform.db.Slice;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Manages the caller's saved messages. */
public record SavedMessageRoutes(
    SavedMessageStore store,
    MessageChangeStore changes,
    ApiRateLimits limits,
    RoomChangePublisher publisher,
    InstantSource clock)
    implements Routes {

  private static final String ITEM_PATH = "/saved/:message_id";

  /** With a position, the request restores an entry as the list has returned it. */
  public record SaveRequest(
      @Nullable String remindAt, @Nullable String remindedAt, @Nullable Long position) {

    static final SaveRequest EMPTY = new SaveRequest(null, null, null);
  }

  record ListResponse(
      List<SavedMessage.View> messages,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/saved", READ, this::list),
        Endpoint.of("PUT", ITEM_PATH, WRITE, this::save).notAudited(Exemption.PERSONAL),
        Endpoint.of("DELETE", ITEM_PATH, WRITE, this::remove).notAudited(Exemption.PERSONAL));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.USER_STATE, "saved", "/saved", Map.of("limit", "200")));
  }

  private ApiResponse list(ApiRequest request) {
    Slice<SavedMessage> saved =
        store.list(request.userId(), request.queryText("cursor"), request.limit(200, 50));
    List<ListedMessage> listed = saved.items().stream().map(SavedMessage::listed).toList();
    MessageList page =
        MessageList.of(new Slice<>(listed, saved.nextCursor()), request.viewer(), changes);
    List<SavedMessage.View> views =
        IntStream.range(0, page.messages().size())
            .mapToObj(i -> saved.items().get(i).view(page.messages().get(i)))
            .toList();
    return ApiResponse.ok(new ListResponse(views, page.nextCursor()));
  }

  private ApiResponse save(ApiRequest request) {
    MessageId message = messageInPath(request);
    limits.checkMessageChange(request.userId());
    SaveRequest body =
        request.body().length() == 0 ? SaveRequest.EMPTY : request.body(SaveRequest.class);
    SavedMessageStore.SaveResult result =
        body.equals(SaveRequest.EMPTY)
            ? store.save(request.userId(), message)
            : store.save(request.userId(), message, parseEntry(body));
    return switch (result) {
      case DONE -> publishChange(request);
      case DELETED -> throw ApiException.of(Code.DELETED, "The message was deleted.");
      case NO_MESSAGE -> throw ApiException.notFound("message");
    };
  }

  private SavedMessageStore.Entry parseEntry(SaveRequest body) {
    Instant remindAt = RequestFields.optionalTime(body.remindAt(), "remind_at");
    Instant remindedAt = RequestFields.optionalTime(body.remindedAt(), "reminded_at");
    Long position = body.position();
    if (remindedAt != null && (position == null || remindAt != null)) {
      throw ApiException.invalid("reminded_at requires position, and excludes remind_at");
    }
    if (position != null) {
      // A reminder that became due while its entry was removed is sent now.
      return new SavedMessageStore.Entry(remindAt, remindedAt, position);
    }
    if (remindAt != null && !remindAt.isAfter(clock.instant())) {
      throw ApiException.invalid("remind_at must be in the future");
    }
    return SavedMessageStore.Entry.of(remindAt);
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
        .orElseThrow(() -> ApiException.malformedId("message_id"));
  }
}
