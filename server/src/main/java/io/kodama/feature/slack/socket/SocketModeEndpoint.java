package io.kodama.feature.slack.socket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.Secrets;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.rest.PublicUrls;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.feature.slack.socket.SocketStore.TicketOwner;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.http.ClientAddress;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Issues single-use WebSocket URLs, and accepts their connections on any API node. */
public final class SocketModeEndpoint implements SlackMethods {

  public static final String PATH = "/slack/socket";

  private static final Duration TICKET_LIFETIME = Duration.ofMinutes(1);

  /** The SDKs reconnect after 30 seconds without a ping. */
  private static final Duration MAX_PING_INTERVAL = Duration.ofSeconds(10);

  /** Further concurrent handshakes get status 503. One network can use half. */
  private static final int MAX_HANDSHAKES = 64;

  private final SocketStore store;
  private final InstantSource clock;
  private final Duration pingInterval;
  private final PublicUrls urls;
  private final BotService bots;
  private final BotSockets sockets;
  private final Consumer<UserId> beforeConnect;
  private final Secrets secrets = new Secrets();
  private final ClientAddress addresses;
  private final FairShare handshakes =
      new FairShare("handshakes", Limits.withoutQueue(MAX_HANDSHAKES, MAX_HANDSHAKES / 2));

  /**
   * @param beforeConnect receives the bot before its socket opens; may block
   */
  public SocketModeEndpoint(
      CoreServices core,
      PublicUrls urls,
      BotService bots,
      BotSockets sockets,
      Consumer<UserId> beforeConnect) {
    this.store = new SocketStore(core.database());
    this.clock = core.clock();
    this.pingInterval =
        Collections.min(
            List.of(MAX_PING_INTERVAL, core.config().http().idleTimeout().dividedBy(2)));
    this.addresses = ClientAddress.from(core.config().http());
    this.urls = urls;
    this.bots = bots;
    this.sockets = sockets;
    this.beforeConnect = beforeConnect;
  }

  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.of("apps.connections.open", this::issueUrl).audited(Action.BOT_CHANGED));
  }

  private ObjectNode issueUrl(SlackRequest request) {
    long tokenId = request.bot().tokenId();
    bots.useSocketMode(request.userId(), request.actor());
    if (store.filterValidTokens(Set.of(tokenId)).isEmpty()) {
      throw new SlackException(
          "socket_mode_disabled",
          "This bot receives its requests at a URL. To use Socket Mode, remove the bot's URL.");
    }
    String ticket = secrets.newCode();
    store.addTicket(Secrets.hash(ticket), tokenId, clock.instant().plus(TICKET_LIFETIME));
    String base = urls.baseUrl(request.http()).replaceFirst("^http", "ws");
    return SlackJson.ok().put("url", base + PATH + "?ticket=" + ticket);
  }

  /** Handles a WebSocket handshake, on its event loop. */
  public void connect(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    String ticket = request.getParam("ticket", "");
    if (!request.canUpgradeToWebSocket()) {
      routing.response().putHeader("Upgrade", "websocket");
      reject(
          request,
          426,
          "This endpoint requires a WebSocket upgrade. Check that the reverse proxy forwards it.");
      return;
    }
    FairShare.Permit permit = handshakes.poll(ClientAddress.network(addresses.of(request)));
    if (permit == null) {
      reject(request, 503, "Too many handshakes are in progress. Try again later.");
      return;
    }
    request.pause();
    routing
        .vertx()
        .executeBlocking(() -> redeem(ticket))
        .onComplete(_ -> permit.close())
        .onFailure(_ -> reject(request, 503, "The database is unavailable. Try again later."))
        .onSuccess(
            found ->
                found.ifPresentOrElse(
                    owner ->
                        request
                            .toWebSocket()
                            .onSuccess(socket -> open(routing.vertx(), socket, owner)),
                    () ->
                        reject(
                            request,
                            401,
                            "This URL was used or has expired. Call apps.connections.open again.")));
  }

  private Optional<TicketOwner> redeem(String ticket) {
    Optional<TicketOwner> owner = store.redeemTicket(Secrets.hash(ticket), clock.instant());
    owner.map(TicketOwner::bot).ifPresent(beforeConnect);
    return owner;
  }

  private void open(Vertx vertx, ServerWebSocket webSocket, TicketOwner owner) {
    ObjectNode hello =
        SlackJson.object()
            .put("type", "hello")
            .put("num_connections", sockets.writable(owner.tokenId()).size() + 1);
    hello.putObject("connection_info").put("app_id", SlackIds.app(owner.bot()));
    BotSocket socket = new BotSocket(webSocket);
    socket.open(vertx, pingInterval, () -> sockets.remove(owner.tokenId(), socket));
    socket.greet(hello, () -> sockets.add(owner.tokenId(), socket));
  }

  private static void reject(HttpServerRequest request, int status, String text) {
    request
        .resume()
        .response()
        .setStatusCode(status)
        .putHeader("Content-Type", "text/plain; charset=utf-8")
        .end(text + "\n");
  }
}
