package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.connection.WebSocketUpgrade.HandshakeError;
import io.kodama.core.gateway.polling.PollingSessions;
import io.kodama.platform.config.AllowedOrigins;
import io.kodama.platform.http.GatewayRequestType;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The HTTP side of long polling: CORS, bodies and statuses. Runs on each request's event loop. */
public final class LongPollingEndpoint {

  /** Space for the first line and for a batch of small frames, whatever the frame limit is. */
  private static final int EXTRA_BODY_BYTES = 64 * 1024;

  /** Requests get 503 while incomplete bodies take this much memory. */
  private static final int MAX_BUFFERED_BYTES = 32 << 20;

  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(30);

  private final PollingSessions sessions;
  private final AllowedOrigins origins;
  private final int maxBodyBytes;
  private final BooleanSupplier reserveSlot;
  private final Function<Channel, ChannelHandler> connection;
  private final Semaphore bufferedBytes = new Semaphore(MAX_BUFFERED_BYTES);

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
      readBody(request);
    } else if (reserveSlot.getAsBoolean()) {
      respond(request, sessions.open(loopOf(request), connection));
    } else {
      reject(request, 503, "This server is not accepting new connections. Try again later.");
    }
  }

  private void readBody(HttpServerRequest request) {
    Buffer body = Buffer.buffer();
    Runnable abort = () -> request.connection().close();
    Future<?> timeout =
        loopOf(request).schedule(abort, BODY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    Runnable release =
        () -> {
          request.handler(null).exceptionHandler(null).endHandler(null);
          timeout.cancel(false);
          bufferedBytes.release(body.length());
        };
    request.exceptionHandler(_ -> release.run());
    request.handler(
        part -> {
          if (body.length() + part.length() > maxBodyBytes) {
            release.run();
            reject(request, 413, "The request is too large. Send fewer or smaller frames.");
          } else if (bufferedBytes.tryAcquire(part.length())) {
            body.appendBuffer(part);
          } else {
            release.run();
            reject(request, 503, "This server is receiving too much data. Try again later.");
          }
        });
    request.endHandler(
        _ -> {
          release.run();
          sessions
              .handle(body.getBytes())
              .ifPresentOrElse(
                  response -> respondLater(request, response),
                  () ->
                      reject(
                          request,
                          400,
                          "The body must be COMMAND NUMBER SESSION and at most 100 lines of frames."));
        });
  }

  private static void respondLater(HttpServerRequest request, CompletionStage<byte[]> response) {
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

  private static void respond(HttpServerRequest request, byte[] body) {
    request
        .response()
        .putHeader("Content-Type", "text/plain; charset=utf-8")
        .putHeader("Cache-Control", "no-store")
        .end(Buffer.buffer(body));
  }

  private static void reject(HttpServerRequest request, int status, String text) {
    WebSocketUpgrade.reject(request, new HandshakeError(status, text));
  }

  private static EventLoop loopOf(HttpServerRequest request) {
    return ((ConnectionBase) request.connection()).channelHandlerContext().channel().eventLoop();
  }
}
