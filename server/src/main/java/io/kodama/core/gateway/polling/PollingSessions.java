package io.kodama.core.gateway.polling;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.core.gateway.socket.WebSocketConnection;
import io.kodama.core.relay.GatewayRelay;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.websocketx.Utf8FrameValidator;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Routes each request to its session, on this gateway or through the relay. Thread-safe. */
public final class PollingSessions {

  /** How long a client can fetch the close code of a closed session. */
  private static final Duration LINGER = Duration.ofSeconds(10);

  /** Beyond this many, a closed session is forgotten at once. */
  private static final int MAX_CLOSED = 20_000;

  private static final int SECRET_BYTES = 16;

  private final String gatewayId;
  private final int maxFrameBytes;
  private final SecureRandom random = new SecureRandom();

  /** Bounded by the gateway's limits on connections. */
  private final Map<String, PollingSession> bySecret = new ConcurrentHashMap<>();

  private final Map<String, String> closeResponses = new ConcurrentHashMap<>();
  private volatile @Nullable GatewayRelay relay;

  public PollingSessions(String gatewayId, int maxFrameBytes) {
    this.gatewayId = gatewayId;
    this.maxFrameBytes = maxFrameBytes;
  }

  /** Connects this gateway to the others of its cluster. */
  public void startRelay(GatewayRelay others) {
    relay = others;
    others.listen(
        body ->
            PollingRequest.parse(body)
                .map(this::handleHere)
                .orElseGet(() -> respond(PollingSession.GONE))
                .thenApply(
                    response ->
                        Objects.requireNonNullElse(
                            response.next(response.length()),
                            PollingSession.GONE.getBytes(UTF_8))));
  }

  /**
   * Fails the requests that wait for other gateways, so that their clients repeat them elsewhere.
   */
  public void stopRelay() {
    GatewayRelay others = relay;
    if (others != null) {
      others.close();
    }
  }

  /**
   * Opens a session and returns the response. Call on the given loop.
   *
   * @param connection creates the last handler of the pipeline
   */
  public PollingResponse open(EventLoop loop, Function<Channel, ChannelHandler> connection) {
    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    String secret = HexFormat.of().formatHex(bytes);
    PollingSession session = new PollingSession(maxFrameBytes);
    loop.register(session);
    session.pipeline().addLast(new Utf8FrameValidator(false), connection.apply(session));
    bySecret.put(secret, session);
    session.closeFuture().addListener(_ -> onClosed(secret, session));
    return PollingResponse.of("open " + secret + "." + gatewayId);
  }

  private void onClosed(String secret, PollingSession session) {
    if (!session.closeResponse().equals(PollingSession.GONE)
        && closeResponses.size() < MAX_CLOSED) {
      closeResponses.put(secret, session.closeResponse());
      session
          .eventLoop()
          .schedule(() -> closeResponses.remove(secret), LINGER.toMillis(), TimeUnit.MILLISECONDS);
    }
    bySecret.remove(secret);
  }

  /** Returns the connection that the start of a body names, if it is signed in on this gateway. */
  public Optional<Object> findSignedIn(byte[] bodyStart) {
    return PollingRequest.findSecret(bodyStart)
        .map(bySecret::get)
        .<Object>map(session -> session.pipeline().last())
        .filter(last -> last instanceof WebSocketConnection connection && connection.isOpen());
  }

  /**
   * Returns the response, or empty if the request is malformed. The response fails if the session's
   * gateway cannot be reached.
   */
  public Optional<CompletionStage<PollingResponse>> handle(byte[] body) {
    GatewayRelay others = relay;
    return PollingRequest.parse(body)
        .map(
            request ->
                others == null || request.gatewayId().equals(gatewayId)
                    ? handleHere(request)
                    : others.request(request.gatewayId(), body).thenApply(PollingResponse::of));
  }

  private CompletionStage<PollingResponse> handleHere(PollingRequest request) {
    PollingSession session = bySecret.get(request.secret());
    if (session == null) {
      return respond(closeResponses.getOrDefault(request.secret(), PollingSession.GONE));
    }
    CompletableFuture<PollingResponse> response = new CompletableFuture<>();
    session.eventLoop().execute(() -> session.handle(request, response));
    return response;
  }

  private static CompletionStage<PollingResponse> respond(String status) {
    return CompletableFuture.completedFuture(PollingResponse.of(status));
  }
}
