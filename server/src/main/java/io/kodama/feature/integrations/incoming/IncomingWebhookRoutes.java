package io.kodama.feature.integrations.incoming;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.MessageSubmitter;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomGuard;
import io.kodama.core.audit.Action;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.RequestScope;
import io.kodama.core.rest.RequestWarnings;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.bots.CallbackEndpoint;
import io.kodama.feature.integrations.incoming.IncomingWebhookStore.IncomingWebhook;
import io.kodama.model.Button;
import io.kodama.model.MessageKey;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.db.Database;
import io.kodama.platform.slack.EmojiNames;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Manages incoming webhooks and receives their messages. The payload format is compatible with
 * Slack's, so an existing integration needs only a new URL. The same URL accepts GitHub's events.
 */
public final class IncomingWebhookRoutes implements Routes {

  private enum Outcome {
    ACCEPTED,
    REJECTED
  }

  private static final Meter.Counters REQUESTS =
      new Meter.Counters(
          "kodama.webhooks.incoming",
          "Requests to incoming webhooks, by outcome",
          "outcome",
          Outcome.class);

  private final Database database;
  private final IncomingWebhookService webhooks;

  private final WebhookSenderResolver senders;
  private final SplitMessageIds splitIds;
  private final RoomAccess access;

  private final MessageSubmitter submitter;
  private final PublicUrls links;
  private final Metrics metrics;

  /** A member can create many webhooks, so all of them count as one sender. */
  private final FairShare postsPerCreator =
      new FairShare("webhook requests", new Limits(128, 16, 256, 176, Duration.ofSeconds(30)));

  public IncomingWebhookRoutes(
      CoreStores stores,
      IncomingWebhookService webhooks,
      WebhookSenderResolver senders,
      RoomAccess access,
      MessageSubmitter submitter,
      PublicUrls links,
      Metrics metrics,
      InstantSource clock) {
    this.database = stores.database();
    this.webhooks = webhooks;

    this.senders = senders;
    this.splitIds = new SplitMessageIds(stores.messages(), clock);
    this.access = access;

    this.submitter = submitter;
    this.links = links;
    this.metrics = metrics;
    metrics.register(REQUESTS);
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/webhooks", USER_READ, this::list),
        Endpoint.of("POST", "/rooms/:room_id/webhooks", USER_WRITE, this::create)
            .audited(Action.WEBHOOK_MADE),
        Endpoint.of("DELETE", "/rooms/:room_id/webhooks/:webhook_id", USER_WRITE, this::delete)
            .audited(Action.WEBHOOK_ENDED, Action.MEMBER_REMOVED),
        Endpoint.unauthenticated("POST", "/webhooks/:secret", this::receive)
            .audited(Action.MEMBER_ADDED));
  }

  /**
   * @param url the callback URL for button presses
   */
  public record CreateWebhookRequest(@Nullable String name, @Nullable String url) {}

  /**
   * @param url the URL to post to; returned only once
   * @param calls the callback URL for button presses
   * @param secret the key that signs callbacks; returned only once
   * @param userId the creator
   * @param usedAt accurate to the hour
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record IncomingWebhookView(
      String webhookId,
      String name,
      @Nullable String url,
      @Nullable String calls,
      @Nullable String secret,
      UserId userId,
      Instant createdAt,
      @Nullable Instant usedAt) {

    static IncomingWebhookView of(IncomingWebhook webhook, @Nullable String url) {
      CallbackEndpoint callback = webhook.callback();
      return new IncomingWebhookView(
          Long.toString(webhook.id()),
          webhook.name(),
          url,
          callback == null ? null : callback.url(),
          callback == null || url == null ? null : callback.secret(),
          webhook.madeBy(),
          webhook.createdAt(),
          webhook.usedAt());
    }
  }

  record IncomingWebhookList(List<IncomingWebhookView> webhooks) {}

  private ApiResponse list(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.require(room, request.userId(), new RoomAction.RemoveWebhook());
    return ApiResponse.ok(
        new IncomingWebhookList(
            webhooks.list(room).stream()
                .map(webhook -> IncomingWebhookView.of(webhook, null))
                .toList()));
  }

  private ApiResponse create(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.require(request, new RoomAction.AddWebhook(null));
    CreateWebhookRequest body = request.body(CreateWebhookRequest.class);
    String name = RequestFields.displayName(RequestFields.required(body.name(), "name"));
    access.guard().requireTexts(new RoomAction.AddWebhook(name));
    String url = body.url();
    CallbackEndpoint callback =
        url == null || url.isEmpty()
            ? null
            : new CallbackEndpoint(RequestFields.url(url), BotClient.newSecret());
    return webhooks
        .create(room, name, callback, request.userId(), request.actor())
        .map(
            created ->
                IncomingWebhookView.of(
                    created.webhook(), links.apiUrl(request, "/webhooks/" + created.secret())))
        .map(ApiResponse::created)
        .orElseThrow(IncomingWebhookService::tooMany);
  }

  private ApiResponse delete(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.require(room, request.userId(), new RoomAction.RemoveWebhook());
    senders.revoke(request.idInPath("webhook_id"), room, request.actor());
    return ApiResponse.noContent();
  }

  private ApiResponse receive(ApiRequest request) {
    try {
      ApiResponse response = postMessage(request);
      metrics.increment(Outcome.ACCEPTED);
      return response;
    } catch (RuntimeException e) {
      metrics.increment(Outcome.REJECTED);
      throw e;
    }
  }

  private ApiResponse postMessage(ApiRequest request) {
    IncomingWebhook webhook =
        webhooks
            .find(request.path().getOrDefault("secret", ""))
            .orElseThrow(IncomingWebhookRoutes::notFound);
    try (var _ = RequestScope.moveTo(postsPerCreator, webhook.madeBy())) {
      return postMessage(webhook, request);
    }
  }

  private ApiResponse postMessage(IncomingWebhook webhook, ApiRequest request) {
    byte[] body = request.body().getBytes();
    JsonNode payload = WebhookPayloadParser.parse(body);
    GitHubDelivery delivery = GitHubDelivery.of(request.headers(), payload).orElse(null);
    if (delivery != null) {
      GitHubEventFormatter.format(delivery.event(), payload)
          .ifPresent(text -> postEvent(webhook, text, delivery.clientId()));
      return ok();
    }
    WebhookContent content = WebhookContent.of(payload, webhook.callback() != null, database);
    String warning = content.warning();
    if (warning != null && request.prefersStrict()) {
      throw ApiException.invalid(warning);
    }
    List<String> texts = content.texts();
    List<Button> buttons = content.buttons();
    // Before any part is posted or an account is created.
    RoomGuard guard = access.guard();
    texts.forEach(
        text -> guard.requireTexts(new RoomAction.Post(text, true, buttons, content.extras())));
    guard.requireTexts(new RoomAction.OverrideSender(senderName("", payload)));
    int count = texts.size();
    UserId sender = senders.resolve(webhook, senderName(webhook.name(), payload), texts);
    List<UUID> clientIds = splitIds.clientIds(webhook.roomId(), sender, body, count);
    for (int part = 0; part < count; part++) {
      boolean isLast = part == count - 1;
      var key = new MessageKey(webhook.roomId(), sender, clientIds.get(part));
      submitter.sendAsWebhook(
          new MessageSubmission(
              webhook.roomId(),
              key.clientId(),
              null,
              texts.get(part),
              Placement.PLAIN,
              List.of(),
              isLast ? buttons : List.of(),
              SendOptions.of(content.extrasFor(key, database))),
          sender);
    }
    return warning == null ? ok() : RequestWarnings.add(ok(), warning);
  }

  private void postEvent(IncomingWebhook webhook, String text, UUID clientId) {
    // Before an account is created.
    access.guard().requireTexts(new RoomAction.Post(text));
    submitter.sendAsWebhook(
        new MessageSubmission(
            webhook.roomId(),
            clientId,
            null,
            text,
            Placement.PLAIN,
            List.of(),
            List.of(),
            SendOptions.NONE),
        senders.resolve(webhook, webhook.name(), List.of(text)));
  }

  /** Some integrations check for exactly this body. */
  private static ApiResponse ok() {
    return ApiResponse.ok(new ApiResponse.Bytes(Buffer.buffer("ok"), "text/plain; charset=utf-8"));
  }

  /**
   * Returns the sender name from the payload, or the webhook's name, prefixed with the icon emoji.
   */
  private static String senderName(String webhookName, JsonNode payload) {
    String customName = payload.path("username").asText("");
    String icon =
        EmojiNames.findEmoji(payload.path("icon_emoji").asText("").replace(":", "")).orElse("");
    return (icon + " " + (customName.isBlank() ? webhookName : customName)).strip();
  }

  private static ApiException notFound() {
    return ApiException.notFound("webhook");
  }
}
