package io.kodama.feature.integrations.outgoing;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_READ_WRITE;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.outgoing.FailedDeliveryStore.FailedDelivery;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.OutgoingWebhook;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.PauseReason;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Outgoing webhooks. Room admins manage them; every member can see that they exist. */
public record OutgoingWebhookRoutes(
    OutgoingWebhookStore listeners, RoomAccess access, LongSupplier ids, InstantSource clock)
    implements Routes {

  private static final String COLLECTION_PATH = "/rooms/:room_id/outgoing-webhooks";
  private static final String ITEM_PATH = COLLECTION_PATH + "/:listener_id";
  private static final String OLD_COLLECTION_PATH = "/rooms/:room_id/listeners";
  private static final String OLD_ITEM_PATH = OLD_COLLECTION_PATH + "/:listener_id";

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", COLLECTION_PATH, USER_READ, this::list).alsoAt(OLD_COLLECTION_PATH),
        Endpoint.of("POST", COLLECTION_PATH, USER_READ_WRITE, this::create)
            .audited(Action.LISTENER_ADDED)
            .alsoAt(OLD_COLLECTION_PATH),
        Endpoint.of("DELETE", ITEM_PATH, USER_WRITE, this::delete)
            .audited(Action.LISTENER_REMOVED)
            .alsoAt(OLD_ITEM_PATH),
        Endpoint.of("POST", ITEM_PATH + "/confirm", USER_READ_WRITE, this::confirm)
            .audited(Action.LISTENER_CONFIRMED)
            .alsoAt(OLD_ITEM_PATH + "/confirm"),
        Endpoint.of("GET", "/rooms/:room_id/integrations", USER_READ, this::listIntegrations),
        Endpoint.of("GET", ITEM_PATH + "/failed-deliveries", USER_READ, this::listFailedDeliveries)
            .alsoAt(OLD_ITEM_PATH + "/untold"),
        Endpoint.of(
                "POST", ITEM_PATH + "/failed-deliveries", USER_WRITE, this::retryFailedDeliveries)
            .notAudited(Exemption.MAINTENANCE)
            .alsoAt(OLD_ITEM_PATH + "/untold"));
  }

  public record CreateOutgoingWebhookRequest(@Nullable String url) {}

  /**
   * @param secret the key that signs deliveries; returned only once
   * @param userId the owner
   * @param error the error of the last attempt
   * @param paused null while it is active
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record OutgoingWebhookView(
      String listenerId,
      String url,
      @Nullable String secret,
      UserId userId,
      Instant createdAt,
      @Nullable String error,
      long untold,
      @Nullable String paused) {

    static OutgoingWebhookView of(OutgoingWebhook webhook, @Nullable String secret) {
      return new OutgoingWebhookView(
          Long.toString(webhook.id()),
          webhook.url(),
          secret,
          webhook.madeBy(),
          webhook.createdAt(),
          webhook.error(),
          webhook.skipped(),
          pauseReason(webhook));
    }
  }

  /**
   * The details that every member may see. Omits the URL and the error, which can contain secrets.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record SummaryView(String listenerId, UserId userId, Instant createdAt, @Nullable String paused) {

    static SummaryView of(OutgoingWebhook webhook) {
      return new SummaryView(
          Long.toString(webhook.id()), webhook.madeBy(), webhook.createdAt(), pauseReason(webhook));
    }
  }

  record IntegrationList(List<SummaryView> outgoingWebhooks) {}

  private static @Nullable String pauseReason(OutgoingWebhook webhook) {
    PauseReason paused = webhook.paused();
    return paused == null ? null : paused.name().toLowerCase(Locale.ROOT);
  }

  record OutgoingWebhookList(List<OutgoingWebhookView> listeners) {}

  /**
   * @param rev the revision of a change, or 0 for a new message
   */
  record FailedDeliveryView(long seq, long rev, Instant givenUpAt, String error, boolean again) {
    static FailedDeliveryView of(FailedDelivery untold) {
      return new FailedDeliveryView(
          untold.seq(), untold.rev(), untold.givenUpAt(), untold.error(), untold.again());
    }
  }

  record FailedDeliveryList(List<FailedDeliveryView> untold) {}

  private RoomId requireAdministeredRoom(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.require(room, request.userId(), new RoomAction.Administer());
    return room;
  }

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(
        new OutgoingWebhookList(
            listeners.list(requireAdministeredRoom(request)).stream()
                .map(webhook -> OutgoingWebhookView.of(webhook, null))
                .toList()));
  }

  private ApiResponse create(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.require(request, new RoomAction.AddWebhook(null));
    String url =
        RequestFields.url(
            RequestFields.required(request.body(CreateOutgoingWebhookRequest.class).url(), "url"));
    OutgoingWebhook webhook =
        new OutgoingWebhook(
            ids.getAsLong(), room, url, request.userId(), clock.instant(), null, 0, null);
    String secret = BotClient.newSecret();
    return switch (listeners.add(webhook, secret, request.actor())) {
      case DONE -> ApiResponse.created(OutgoingWebhookView.of(webhook, secret));
      case NOT_ADMIN -> throw notAdmin();
      case TOO_MANY ->
          throw ApiException.invalid(
              "A room can have at most %d outgoing webhooks. Delete one first."
                  .formatted(OutgoingWebhookStore.MAX_WEBHOOKS_PER_ROOM));
    };
  }

  private ApiResponse confirm(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.require(request, new RoomAction.AddWebhook(null));
    long id = request.idInPath("listener_id");
    return switch (listeners.confirm(
        id, room, request.userId(), request.actor(), clock.instant())) {
      case DONE -> ApiResponse.noContent();
      case NOT_ADMIN -> throw notAdmin();
      case NOT_FOUND -> throw ApiException.notFound("outgoing webhook");
    };
  }

  private static ApiException notAdmin() {
    return ApiException.notAllowed("Only an active room admin can own an outgoing webhook.");
  }

  private ApiResponse listIntegrations(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.requireMember(room, request.userId());
    return ApiResponse.ok(
        new IntegrationList(listeners.list(room).stream().map(SummaryView::of).toList()));
  }

  private ApiResponse delete(ApiRequest request) {
    if (!listeners.delete(
        request.idInPath("listener_id"),
        requireAdministeredRoom(request),
        request.actor(),
        clock.instant())) {
      throw ApiException.notFound("outgoing webhook");
    }
    return ApiResponse.noContent();
  }

  private ApiResponse listFailedDeliveries(ApiRequest request) {
    return ApiResponse.ok(
        new FailedDeliveryList(
            listeners
                .failedDeliveries()
                .list(request.idInPath("listener_id"), requireAdministeredRoom(request))
                .stream()
                .map(FailedDeliveryView::of)
                .toList()));
  }

  private ApiResponse retryFailedDeliveries(ApiRequest request) {
    if (!listeners
        .failedDeliveries()
        .markForRedelivery(request.idInPath("listener_id"), requireAdministeredRoom(request))) {
      throw ApiException.notFound("failed delivery");
    }
    return ApiResponse.noContent();
  }
}
