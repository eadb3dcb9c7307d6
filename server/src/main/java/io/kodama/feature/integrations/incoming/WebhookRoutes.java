package io.kodama.feature.integrations.incoming;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.Sending;
import io.kodama.core.intake.Submission;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Links;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.feature.integrations.bots.Program;
import io.kodama.feature.integrations.bots.Programs;
import io.kodama.feature.integrations.incoming.WebhookStore.Webhook;
import io.kodama.model.Button;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.slack.EmojiNames;
import io.kodama.platform.slack.Names;
import io.kodama.platform.slack.Pressable;
import io.kodama.platform.slack.SlackText;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Manages incoming webhooks and receives their messages. The payload format is compatible with
 * Slack's, so an existing integration needs only a new URL.
 */
public final class WebhookRoutes implements Routes {

  private final Webhooks webhooks;

  private final WebhookWriters writers;
  private final Parts parts;
  private final RoomAccess access;

  private final Sending sending;
  private final Links links;
  private final InstantSource clock;

  public WebhookRoutes(
      CoreStores stores,
      Webhooks webhooks,
      WebhookWriters writers,
      RoomAccess access,
      Sending sending,
      Links links,
      InstantSource clock) {
    this.webhooks = webhooks;

    this.writers = writers;
    this.parts = new Parts(stores.messages(), clock);
    this.access = access;

    this.sending = sending;
    this.links = links;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/webhooks", USER_READ, this::list),
        Endpoint.of("POST", "/rooms/:room_id/webhooks", USER_WRITE, this::make),
        Endpoint.of("DELETE", "/rooms/:room_id/webhooks/:webhook_id", USER_WRITE, this::end),
        Endpoint.open("POST", "/webhooks/:secret", this::take));
  }

  /**
   * @param url the callback URL for button presses
   */
  public record Wanted(@Nullable String name, @Nullable String url) {}

  /**
   * @param url the URL to post to; returned only once
   * @param calls the callback URL for button presses
   * @param secret the key that signs callbacks; returned only once
   * @param userId the creator
   * @param usedAt accurate to the hour
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record WebhookView(
      String webhookId,
      String name,
      @Nullable String url,
      @Nullable String calls,
      @Nullable String secret,
      UserId userId,
      Instant createdAt,
      @Nullable Instant usedAt) {

    static WebhookView of(Webhook webhook, @Nullable String url) {
      Program program = webhook.program();
      return new WebhookView(
          Long.toString(webhook.id()),
          webhook.name(),
          url,
          program == null ? null : program.url(),
          program == null || url == null ? null : program.secret(),
          webhook.madeBy(),
          webhook.createdAt(),
          webhook.usedAt());
    }
  }

  record All(List<WebhookView> webhooks) {}

  private Answer list(Call call) {
    RoomId room = call.roomInPath();
    access.administrator(room, call.userId());
    return Answer.ok(
        new All(
            webhooks.list(room).stream().map(webhook -> WebhookView.of(webhook, null)).toList()));
  }

  private Answer make(Call call) {
    RoomId room = call.roomInPath();
    access.administrator(room, call.userId());
    Wanted wanted = call.body(Wanted.class);
    String name = Fields.displayName(Fields.required(wanted.name(), "name"));
    String url = wanted.url();
    Program program =
        url == null || url.isEmpty() ? null : new Program(Fields.url(url), Programs.newSecret());
    return webhooks
        .make(room, name, program, call.userId(), call.actor())
        .map(made -> WebhookView.of(made.webhook(), links.webhook(call, made.secret())))
        .map(Answer::created)
        .orElseThrow(
            () ->
                Problem.invalid(
                    "a room has at most %d webhooks: end some first".formatted(WebhookStore.MOST)));
  }

  private Answer end(Call call) {
    RoomId room = call.roomInPath();
    access.administrator(room, call.userId());
    writers.revoke(call.idInPath("webhook_id"), room, call.actor());
    return Answer.done();
  }

  private Answer take(Call call) {
    Webhook webhook =
        webhooks.find(call.path().getOrDefault("secret", "")).orElseThrow(WebhookRoutes::absent);
    byte[] body = call.body().getBytes();
    JsonNode payload = WebhookPayload.read(body);
    List<String> texts = WebhookTexts.split(SlackText.of(payload, new Spoken()));
    if (texts.isEmpty()) {
      throw Problem.invalid("no_text");
    }
    int count = texts.size();
    UserId writer = writers.resolve(webhook, name(webhook, payload), texts);
    List<UUID> clientIds = parts.clientIds(webhook.roomId(), writer, body, count);
    for (int part = 0; part < count; part++) {
      boolean isLast = part == count - 1;
      sending.send(
          new Submission(
              webhook.roomId(),
              clientIds.get(part),
              null,
              texts.get(part),
              Placement.PLAIN,
              List.of(),
              isLast && webhook.program() != null ? buttons(payload) : List.of()),
          writer);
    }
    // Some integrations check for exactly this body.
    return Answer.ok(new Answer.Bytes(Buffer.buffer("ok"), "text/plain; charset=utf-8"));
  }

  /** Returns the payload's valid buttons, up to the maximum number. */
  private static List<Button> buttons(JsonNode payload) {
    return Pressable.of(payload).stream()
        .map(one -> new Button(one.id(), label(one.label()), style(one.style())))
        .filter(button -> Button.areGood(List.of(button)))
        .limit(Button.MOST)
        .toList();
  }

  private static String label(String text) {
    return text.codePointCount(0, text.length()) <= Button.LONGEST
        ? text
        : text.substring(0, text.offsetByCodePoints(0, Button.LONGEST - 1)) + "…";
  }

  private static Button.@Nullable Style style(String word) {
    return switch (word) {
      case "primary" -> Button.Style.PRIMARY;
      case "danger" -> Button.Style.DANGER;
      default -> null;
    };
  }

  /**
   * Returns the sender name from the payload, or the webhook's name, prefixed with the icon emoji.
   */
  private static String name(Webhook webhook, JsonNode payload) {
    String own = payload.path("username").asText("");
    String icon =
        EmojiNames.emoji(payload.path("icon_emoji").asText("").replace(":", "")).orElse("");
    return (icon + " " + (own.isBlank() ? webhook.name() : own)).strip();
  }

  private static Problem absent() {
    return Problem.notFound("webhook");
  }

  /** Renders Slack mentions, in which integrations refer to users by username. */
  private static final class Spoken implements Names {

    @Override
    public String user(String id, @Nullable String label) {
      return "@" + (label == null ? id : label);
    }

    @Override
    public String channel(String id, @Nullable String label) {
      return "#" + (label == null ? id : label);
    }

    @Override
    public String everybody(String which) {
      return "@all";
    }

    @Override
    public String emoji(String name) {
      return EmojiNames.inText(name);
    }
  }
}
