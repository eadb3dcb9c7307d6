package io.kodama.feature.integrations.bots;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.bots.BotStore.Update;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.model.VisibleText;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lets administrators manage bot accounts. */
public record BotRoutes(
    BotService bots, RoomStore rooms, MembershipPublisher membershipPublisher, InstantSource clock)
    implements Routes {

  private static final String COLLECTION_PATH = "/admin/bots";
  private static final String ITEM_PATH = COLLECTION_PATH + "/:user_id";
  private static final int MAX_COMMANDS = 50;
  private static final int MAX_HINT_LENGTH = 100;
  private static final int MAX_DESCRIPTION_LENGTH = 200;

  /** A slash command name. Letters of any script are allowed. */
  private static final Pattern COMMAND = Pattern.compile("[\\p{L}\\p{M}\\p{N}_-]{1,32}");

  @Override
  public Map<String, Endpoint.Handler> readers() {
    return Map.of(
        ITEM_PATH,
        request ->
            ApiResponse.ok(
                BotView.of(
                    bots.find(request.userInPath()).orElseThrow(BotRoutes::notFound), null, null)));
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", COLLECTION_PATH, ADMIN_READ, this::list),
        Endpoint.of("POST", COLLECTION_PATH, ADMIN_MANAGE, this::create).audited(Action.BOT_ADDED),
        Endpoint.of("PATCH", ITEM_PATH, ADMIN_MANAGE, this::update).audited(Action.BOT_CHANGED),
        Endpoint.of("POST", ITEM_PATH + "/token", ADMIN_MANAGE, this::rotateToken)
            .audited(Action.BOT_RENEWED),
        Endpoint.of("DELETE", ITEM_PATH, ADMIN_MANAGE, this::delete)
            .audited(
                Action.BOT_REMOVED,
                Action.USER_DEACTIVATED,
                Action.MEMBER_REMOVED,
                Action.MEMBER_ROLE_CHANGED));
  }

  public record CreateBotRequest(
      @Nullable String username,
      @Nullable String displayName,
      @Nullable String url,
      @Nullable List<@Nullable String> rights,
      @Nullable List<@Nullable CommandFields> commands,
      @Nullable String protocol,
      @Nullable BotFeatures features) {}

  /** A null field is left unchanged. */
  public record UpdateBotRequest(
      @Nullable String displayName,
      @Nullable String url,
      @Nullable List<@Nullable String> rights,
      @Nullable List<@Nullable CommandFields> commands,
      @Nullable String protocol,
      @Nullable BotFeatures features) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CommandFields(
      @Nullable String name, @Nullable String hint, @Nullable String description) {}

  /**
   * @param protocol null for the default
   * @param usedAt accurate to the hour
   * @param token returned only once
   * @param secret the key that signs requests to {@code url}; returned only once
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record BotView(
      UserId userId,
      String username,
      String displayName,
      @Nullable String url,
      List<String> rights,
      List<CommandFields> commands,
      @Nullable String protocol,
      Instant createdAt,
      @Nullable Instant usedAt,
      @Nullable String token,
      @Nullable String secret) {

    static BotView of(Bot bot, @Nullable String token, @Nullable String secret) {
      CallbackEndpoint endpoint = bot.callback();
      return new BotView(
          bot.userId(),
          bot.username(),
          bot.displayName(),
          endpoint == null ? null : endpoint.url(),
          bot.rightNames(),
          bot.commands().stream()
              .map(one -> new CommandFields(one.name(), one.hint(), one.description()))
              .toList(),
          bot.protocol() == BotProtocol.SLACK ? "slack" : null,
          bot.createdAt(),
          bot.usedAt(),
          token,
          secret);
    }
  }

  record BotList(List<BotView> bots) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record BotCredentials(String token, @Nullable String secret) {}

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(
        new BotList(bots.list().stream().map(bot -> BotView.of(bot, null, null)).toList()));
  }

  private ApiResponse create(ApiRequest request) {
    CreateBotRequest requested = request.body(CreateBotRequest.class);
    String username = RequestFields.newUsername(requested.username());
    String displayName =
        RequestFields.displayName(RequestFields.required(requested.displayName(), "display_name"));
    CallbackEndpoint endpoint = toEndpoint(requested.url(), null);
    Rights rights = requested.rights() == null ? Rights.DEFAULT : Rights.parse(requested.rights());
    Update bot =
        new Update(
            null,
            endpoint,
            rights.basic(),
            parseCommands(requested.commands()),
            rights.grants(),
            parseProtocol(requested.protocol(), BotProtocol.KODAMA),
            Objects.requireNonNullElse(requested.features(), BotFeatures.DEFAULT));
    return bots.create(username, displayName, bot, request.actor())
        .map(added -> BotView.of(added.bot(), added.token(), secret(endpoint)))
        .map(ApiResponse::created)
        .orElseThrow(
            () ->
                ApiException.of(
                    Code.USERNAME_TAKEN, "This username is taken. Choose another username."));
  }

  private ApiResponse update(ApiRequest request) {
    UpdateBotRequest requested = request.body(UpdateBotRequest.class);
    Bot before = bots.find(request.userInPath()).orElseThrow(BotRoutes::notFound);
    CallbackEndpoint endpoint =
        requested.url() == null
            ? before.callback()
            : toEndpoint(requested.url(), before.callback());
    Rights rights =
        requested.rights() == null
            ? new Rights(before.rights(), before.grants())
            : Rights.parse(requested.rights());
    Update change =
        new Update(
            requested.displayName() == null
                ? null
                : RequestFields.displayName(requested.displayName()),
            endpoint,
            rights.basic(),
            requested.commands() == null ? before.commands() : parseCommands(requested.commands()),
            rights.grants(),
            parseProtocol(requested.protocol(), before.protocol()),
            Objects.requireNonNullElse(requested.features(), before.features()));
    return bots.update(before.userId(), change, request.actor())
        .map(bot -> BotView.of(bot, null, before.callback() == null ? secret(endpoint) : null))
        .map(ApiResponse::ok)
        .orElseThrow(BotRoutes::notFound);
  }

  /**
   * Returns the bot's endpoint, or null if it has none.
   *
   * @param url empty for no endpoint
   * @param before the previous endpoint, whose secret is kept
   */
  private static @Nullable CallbackEndpoint toEndpoint(
      @Nullable String url, @Nullable CallbackEndpoint before) {
    return url == null || url.isEmpty()
        ? null
        : new CallbackEndpoint(
            RequestFields.url(url), before == null ? BotClient.newSecret() : before.secret());
  }

  private static @Nullable String secret(@Nullable CallbackEndpoint endpoint) {
    return endpoint == null ? null : endpoint.secret();
  }

  /** The field {@code rights} of a request. */
  private record Rights(Set<Right> basic, Set<BotGrant> grants) {

    static final Rights DEFAULT = new Rights(EnumSet.of(Right.READ, Right.WRITE), Set.of());

    static Rights parse(List<@Nullable String> names) {
      Set<Right> basic = EnumSet.noneOf(Right.class);
      Set<BotGrant> grants = EnumSet.noneOf(BotGrant.class);
      for (String name : names) {
        switch (name) {
          case "read" -> basic.add(Right.READ);
          case "write" -> basic.add(Right.WRITE);
          case "users" -> grants.add(BotGrant.USERS);
          case "rooms" -> grants.add(BotGrant.ROOMS);
          case null, default ->
              throw ApiException.invalid("rights can only contain read, write, users and rooms");
        }
      }
      if (basic.isEmpty()) {
        throw ApiException.invalid("rights must contain read, write or both");
      }
      return new Rights(basic, grants);
    }
  }

  private static BotProtocol parseProtocol(@Nullable String name, BotProtocol ifAbsent) {
    return switch (name) {
      case null -> ifAbsent;
      case "kodama" -> BotProtocol.KODAMA;
      case "slack" -> BotProtocol.SLACK;
      default -> throw ApiException.invalid("protocol must be kodama or slack");
    };
  }

  private static List<Command> parseCommands(@Nullable List<@Nullable CommandFields> requested) {
    List<Command> commands = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (CommandFields one : requested == null ? List.<@Nullable CommandFields>of() : requested) {
      CommandFields command = RequestFields.required(one, "commands");
      String name = RequestFields.required(command.name(), "commands.name");
      if (!COMMAND.matcher(name).matches() || !names.add(name.toLowerCase(Locale.ROOT))) {
        throw ApiException.invalid(
            "commands.name must be unique and have 1 to 32 letters, digits, _ or -");
      }
      commands.add(
          new Command(
              name,
              singleLine(command.hint(), MAX_HINT_LENGTH, "hint"),
              singleLine(command.description(), MAX_DESCRIPTION_LENGTH, "description")));
    }
    if (commands.size() > MAX_COMMANDS) {
      throw ApiException.invalid("A bot can have at most %d commands.".formatted(MAX_COMMANDS));
    }
    return List.copyOf(commands);
  }

  private static @Nullable String singleLine(@Nullable String text, int maxLength, String field) {
    String line = text == null ? "" : VisibleText.normalizeName(text);
    if (line.codePointCount(0, line.length()) > maxLength
        || line.codePoints().anyMatch(Character::isISOControl)) {
      throw ApiException.invalid(
          "%s must be a single line of at most %d characters".formatted(field, maxLength));
    }
    return line.isEmpty() ? null : line;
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
