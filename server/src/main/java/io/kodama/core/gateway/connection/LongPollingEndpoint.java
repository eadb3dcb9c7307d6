package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.connection.WebSocketUpgrade.HandshakeError;
import io.kodama.core.gateway.polling.PollingResponse;
import io.kodama.core.gateway.polling.PollingSessions;
import io.kodama.platform.capacity.EvictingBudget;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.config.AllowedOrigins;
import io.kodama.platform.http.GatewayRequestType;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The HTTP side of long polling: CORS, bodies and statuses. Runs on each request's event loop. */
public final class LongPollingEndpoint {

  /** Space for the first line and for a batch of small frames, whatever the frame limit is. */
  private static final int EXTRA_BODY_BYTES = 64 * 1024;

  /** The approximate cost of holding one more part of a body. */
  private static final int PART_OVERHEAD_BYTES = 96;

  private static final int PIECE_BYTES = 8 * 1024;

  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(30);

  private final PollingSessions sessions;
  private final AllowedOrigins origins;
  private final int maxBodyBytes;
  private final BooleanSupplier reserveSlot;
  private final Function<Channel, ChannelHandler> connection;
  private final EvictingBudget bodies = new EvictingBudget(HeapShare.POLLING_BODIES.bytes());

  /**
   * @param reserveSlot returns false if the gateway accepts no new connection
   * @param connection creates the connection of a new session
   */
  public LongPollingEndpoint(
      PollingSessions sessions,
      AllowedOrigins origins,
      int maxFrameBytes,
      BooleanSupplier reserveSlot,
      Function<Channel, ChannelHandler> connection) {
    this.sessions = sessions;
    this.origins = origins;
    this.maxBodyBytes = maxFrameBytes + EXTRA_BODY_BYTES;
    this.reserveSlot = reserveSlot;
    this.connection = connection;
  }

  public void handle(HttpServerRequest request) {
    String origin = request.getHeader("Origin");
    if (!origins.allows(origin, request.getHeader("Host"))) {
      reject(request, 403, "This Origin is not allowed. Add it to http.allowed-origins.");
      return;
    }
    if (origin != null) {
      request.response().putHeader("Access-Control-Allow-Origin", origin);
    }
    GatewayRequestType type = GatewayRequestType.of(request);
    if (type == GatewayRequestType.POLLING_PREFLIGHT) {
      request
          .response()
          .setStatusCode(204)
          .putHeader("Access-Control-Allow-Methods", "PUT")
          .putHeader("Access-Control-Max-Age", "7200")
          .end();
    } else if (type == GatewayRequestType.POLLING_SESSION) {
      Body body = new Body(request);
      request
          .exceptionHandler(_ -> body.release())
          .handler(body::add)
          .endHandler(_ -> body.submit());
    } else if (reserveSlot.getAsBoolean()) {
      respond(request, sessions.open(loopOf(request), connection));
    } else {
      reject(request, 503, "This server is not accepting new connections. Try again later.");
    }
  }

  /**
   * The body of a request while it arrives. All bodies without a signed-in session have one owner,
   * so they displace each other.
   */
  private final class Body extends EvictingBudget.Holder {
    private final HttpServerRequest request;
    private final ScheduledFuture<?> timeout;
    private final List<Buffer> parts = new ArrayList<>(1);
    private volatile Object owner = bodies;
    private int length;

    Body(HttpServerRequest request) {
      super(bodies);
      this.request = request;
      this.timeout =
          loopOf(request)
              .schedule(() -> disconnect(request), BODY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void add(Buffer part) {
      if (length + part.length() > maxBodyBytes) {
        release();
        reject(request, 413, "The request is too large. Send fewer or smaller frames.");
        return;
      }
      if (parts.isEmpty()) {
        owner = sessions.findSignedIn(part.getBytes()).orElse(owner);
      }
      parts.add(part);
      length += part.length();
      hold(length + (long) parts.size() * PART_OVERHEAD_BYTES);
    }

    @Override
    protected Object owner() {
      return owner;
    }

    @Override
    protected void evict() {
      disconnect(request);
    }

    private void submit() {
      Buffer body = Buffer.buffer(length);
      parts.forEach(body::appendBuffer);
      release();
      sessions
          .handle(body.getBytes())
          .ifPresentOrElse(
              response -> respondLater(request, response),
              () ->
                  reject(
                      request,
                      400,
                      "The body must be COMMAND NUMBER SESSION and at most 100 lines of frames."));
    }

    private void release() {
      stopReading(request);
      timeout.cancel(false);
      parts.clear();
      close();
    }
  }

  private static void stopReading(HttpServerRequest request) {
    request.handler(null).exceptionHandler(null).endHandler(null);
  }

  private static void respondLater(
      HttpServerRequest request, CompletionStage<PollingResponse> response) {
    response.whenCompleteAsync(
        (body, failure) -> {
          if (failure == null) {
            respond(request, body);
          } else {
            reject(request, 503, "The session's gateway cannot be reached. Repeat the request.");
          }
        },
        loopOf(request));
  }

  private static void respond(HttpServerRequest request, PollingResponse body) {
    request
        .response()
        .putHeader("Content-Type", "text/plain; charset=utf-8")
        .putHeader("Cache-Control", "no-store")
        .putHeader("Content-Length", Integer.toString(body.length()));
    write(request, body);
  }

  /** Copies each piece only after the socket has accepted the one before. */
  private static void write(HttpServerRequest request, PollingResponse body) {
    Future<Void> written;
    do {
      byte[] piece = body.next(PIECE_BYTES);
      if (piece == null) {
        disconnect(request);
        return;
      }
      if (!body.hasRemaining()) {
        request.response().end(Buffer.buffer(piece));
        return;
      }
      written = request.response().write(Buffer.buffer(piece));
    } while (written.succeeded());
    written.onSuccess(_ -> write(request, body));
  }

  /** Unlike Vert.x, does not wait until the client has read the pending output. Thread-safe. */
  private static void disconnect(HttpServerRequest request) {
    contextOf(request).close();
  }

  private static void reject(HttpServerRequest request, int status, String text) {
    WebSocketUpgrade.reject(request, new HandshakeError(status, text));
  }

  private static EventLoop loopOf(HttpServerRequest request) {
    return contextOf(request).channel().eventLoop();
  }

  private static ChannelHandlerContext contextOf(HttpServerRequest request) {
    return ((ConnectionBase) request.connection()).channelHandlerContext();
  }
}
