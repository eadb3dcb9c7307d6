package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.socket.FastUtf8Validator;
import io.kodama.core.gateway.socket.MeteredFrameDecoder;
import io.kodama.platform.config.AllowedOrigins;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.internal.net.NetSocketInternal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Upgrades an HTTP request to a raw Netty WebSocket: validates the handshake (RFC 6455, 4.2),
 * responds, and takes the channel over from Vert.x. {@code toNetSocket} writes the 101 response and
 * removes the HTTP codec from the pipeline. The remaining handlers are then replaced by the four
 * that a connection needs, which uses a fifth of the memory of a Vert.x WebSocket. Stateless; runs
 * on the event loop of the request's connection.
 */
public final class WebSocketUpgrade {

  private static final Logger LOG = LoggerFactory.getLogger(WebSocketUpgrade.class);
  private static final String PROTOCOL = "kodama.v1";
  private static final String GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  private static final int KEY_BYTES = 16;

  /**
   * Netty marks the channel unwritable at the high water mark. Further data stays in the write
   * queue, where it is counted and merged.
   */
  private static final WriteBufferWaterMark WATER_MARK =
      new WriteBufferWaterMark(32 * 1024, 64 * 1024);

  private final AllowedOrigins origins;
  private final int maxFrameBytes;

  public WebSocketUpgrade(AllowedOrigins origins, int maxFrameBytes) {
    this.origins = origins;
    this.maxFrameBytes = maxFrameBytes;
  }

  /** The reason a handshake is rejected. */
  public record HandshakeError(int status, String text) {}

  /** Returns the handshake error, or null if the request can be upgraded. */
  public @Nullable HandshakeError validate(HttpServerRequest request) {
    if (!HttpMethod.GET.equals(request.method()) || request.version() != HttpVersion.HTTP_1_1) {
      return new HandshakeError(400, "A WebSocket handshake requires GET and HTTP/1.1.");
    }
    if (!containsToken(request.getHeader("Upgrade"), "websocket")
        || !containsToken(request.getHeader("Connection"), "upgrade")) {
      return new HandshakeError(426, "This endpoint requires a WebSocket upgrade.");
    }
    if (!"13".equals(request.getHeader("Sec-WebSocket-Version"))) {
      return new HandshakeError(426, "Only WebSocket version 13 is supported.");
    }
    if (!isKey(request.getHeader("Sec-WebSocket-Key"))) {
      return new HandshakeError(400, "Sec-WebSocket-Key must be 16 bytes in base64.");
    }
    if (!origins.allows(request.getHeader("Origin"), request.getHeader("Host"))) {
      return new HandshakeError(403, "This Origin is not allowed. Add it to http.allowed-origins.");
    }
    return null;
  }

  public static void reject(HttpServerRequest request, HandshakeError error) {
    HttpServerResponse response = request.response().setStatusCode(error.status());
    if (error.status() == 426) {
      response.putHeader("Upgrade", "websocket").putHeader("Sec-WebSocket-Version", "13");
    }
    if (error.status() == 503) {
      response.putHeader("Retry-After", "1");
    }
    response.putHeader("Content-Type", "text/plain; charset=utf-8").end(error.text() + "\n");
  }

  /**
   * Responds to a valid handshake and converts the channel to a WebSocket.
   *
   * @param connection creates the last handler of the pipeline
   * @param failed called instead if the client has already disconnected
   */
  public void upgrade(
      HttpServerRequest request, Function<Channel, ChannelHandler> connection, Runnable failed) {
    HttpServerResponse response = request.response();
    response.putHeader("Upgrade", "websocket").putHeader("Connection", "Upgrade");
    response.putHeader("Sec-WebSocket-Accept", acceptKey(request.getHeader("Sec-WebSocket-Key")));
    if (containsToken(request.getHeader("Sec-WebSocket-Protocol"), PROTOCOL)) {
      response.putHeader("Sec-WebSocket-Protocol", PROTOCOL);
    }
    request
        .toNetSocket()
        .onSuccess(socket -> replaceHandlers(((NetSocketInternal) socket), connection))
        .onFailure(
            failure -> {
              LOG.atDebug().setCause(failure).log("A client disconnected during the handshake");
              failed.run();
            });
  }

  private void replaceHandlers(
      NetSocketInternal socket, Function<Channel, ChannelHandler> connection) {
    Channel channel = socket.channelHandlerContext().channel();
    ChannelPipeline pipeline = channel.pipeline();
    for (ChannelHandler handler : List.copyOf(pipeline.toMap().values())) {
      if (!(handler instanceof SslHandler)) {
        pipeline.remove(handler);
      }
    }
    channel.config().setWriteBufferWaterMark(WATER_MARK);
    channel.config().setAutoRead(true);
    pipeline.addLast(
        new MeteredFrameDecoder(maxFrameBytes),
        new FastUtf8Validator(),
        new WebSocketFrameAggregator(maxFrameBytes),
        connection.apply(channel));
    channel.read();
  }

  private static boolean containsToken(@Nullable String list, String token) {
    return list != null
        && Arrays.stream(list.split(",", -1))
            .anyMatch(one -> one.strip().toLowerCase(Locale.ROOT).equals(token));
  }

  private static boolean isKey(@Nullable String key) {
    try {
      return key != null && Base64.getDecoder().decode(key.strip()).length == KEY_BYTES;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static String acceptKey(String key) {
    try {
      byte[] text = (key.strip() + GUID).getBytes(StandardCharsets.US_ASCII);
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1").digest(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-1 is not available in this Java runtime", e);
    }
  }
}
