package io.kodama.feature.integrations.bots;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.CurrentValues.Comparison;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Update;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets administrators manage bot accounts. */
public record BotRoutes(
    BotService bots, RoomStore rooms, MembershipPublisher membershipPublisher, InstantSource clock)
    implements Routes {

  private static final String COLLECTION_PATH = "/admin/bots";
  private static final String ITEM_PATH = COLLECTION_PATH + "/:user_id";
  private static final Update DEFAULTS =
      new Update(null, null, Set.of(Right.READ, Right.WRITE), List.of());

  @Override
  public List<Comparison> comparisons() {
    return List.of(
        new Comparison(ITEM_PATH, "token", this::hasToken),
        new Comparison(ITEM_PATH, "secret", this::hasSecret));
  }

  private boolean hasToken(ApiRequest request, JsonNode sent) {
    return bots.isTokenOf(request.userInPath(), sent.asText());
  }

  private boolean hasSecret(ApiRequest request, JsonNode sent) {
    return bots.find(request.userInPath())
        .map(bot -> secret(bot.callback()))
        .filter(
            secret -> MessageDigest.isEqual(secret.getBytes(UTF_8), sent.asText().getBytes(UTF_8)))
        .isPresent();
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", COLLECTION_PATH, ADMIN_READ, this::list),
        Endpoint.of("POST", COLLECTION_PATH, ADMIN_MANAGE, this::create).audited(Action.BOT_ADDED),
        Endpoint.of("POST", "/admin/slack/manifest-preview", ADMIN_MANAGE, BotRoutes::preview)
            .notAudited(Exemption.READ_ONLY),
        Endpoint.of("PATCH", ITEM_PATH, ADMIN_MANAGE, this::update)
            .readOnly(readOnlyFields())
            .audited(Action.BOT_CHANGED),
        Endpoint.of("POST", ITEM_PATH + "/token", ADMIN_MANAGE, this::rotateToken)
            .audited(Action.BOT_RENEWED),
        Endpoint.of("DELETE", ITEM_PATH, ADMIN_MANAGE, this::delete)
            .audited(
                Action.BOT_REMOVED,
                Action.USER_DEACTIVATED,
                Action.MEMBER_REMOVED,
                Action.MEMBER_ROLE_CHANGED));
  }

  private ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inUpdate("user_id username created_at secret token")
        .changing("used_at")
        .readWith(
            request ->
                ApiResponse.ok(
                    BotView.of(
                        bots.find(request.userInPath()).orElseThrow(BotRoutes::notFound),
                        null,
                        null)));
  }

  public record ManifestRequest(@Nullable String manifest) {}

  record BotList(List<BotView> bots) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record BotCredentials(String token, @Nullable String secret) {}

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(
        new BotList(bots.list().stream().map(bot -> BotView.of(bot, null, null)).toList()));
  }

  private static ApiResponse preview(ApiRequest request) {
    return ApiResponse.ok(
        ManifestConverter.convert(
            RequestFields.required(request.body(ManifestRequest.class).manifest(), "manifest")));
  }

  private ApiResponse create(ApiRequest request) {
    BotRequest requested = request.body(BotRequest.class).resolveManifest();
    String username = RequestFields.newUsername(requested.username());
    Update bot = requested.applyTo(DEFAULTS);
    String displayName = RequestFields.required(bot.displayName(), "display_name");
    return bots.create(username, displayName, bot, request.actor())
        .map(added -> BotView.of(added.bot(), added.token(), secret(bot.callback())))
        .map(ApiResponse::created)
        .orElseThrow(
            () ->
                ApiException.of(
                    Code.USERNAME_TAKEN, "This username is taken. Choose another username."));
  }

  private ApiResponse update(ApiRequest request) {
    BotRequest requested = request.body(BotRequest.class).resolveManifest();
    Bot before = bots.find(request.userInPath()).orElseThrow(BotRoutes::notFound);
    Update change = requested.applyTo(before.settings());
    return bots.update(before.userId(), change, request.actor())
        .map(
            bot ->
                BotView.of(bot, null, before.callback() == null ? secret(change.callback()) : null))
        .map(ApiResponse::ok)
        .orElseThrow(BotRoutes::notFound);
  }

  private static @Nullable String secret(@Nullable CallbackEndpoint endpoint) {
    return endpoint == null ? null : endpoint.secret();
  }

  private ApiResponse rotateToken(ApiRequest request) {
    Bot bot = bots.find(request.userInPath()).orElseThrow(BotRoutes::notFound);
    CallbackEndpoint before = bot.callback();
    CallbackEndpoint endpoint =
        before == null ? null : new CallbackEndpoint(before.url(), BotClient.newSecret());
    return bots.rotateToken(bot.userId(), endpoint, request.actor())
        .map(token -> new BotCredentials(token, secret(endpoint)))
        .map(ApiResponse::ok)
        .orElseThrow(BotRoutes::notFound);
  }

  private ApiResponse delete(ApiRequest request) {
    UserId user = request.userInPath();
    if (!bots.delete(user, request.actor())) {
      throw notFound();
    }
    rooms.listPositions(user).forEach(position -> leave(position.roomId(), user));
    return ApiResponse.noContent();
  }

  /**
   * Removes the bot from a room. Direct rooms are left unchanged so that the other member keeps the
   * history.
   */
  private void leave(RoomId room, UserId user) {
    if (rooms.find(room).filter(found -> found.type() != RoomType.DIRECT).isPresent()) {
      membershipPublisher.publishLeft(user, room, rooms.removeMember(room, user, clock.instant()));
    }
  }

  private static ApiException notFound() {
    return ApiException.notFound("bot");
  }
}
