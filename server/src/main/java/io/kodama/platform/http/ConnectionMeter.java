package io.kodama.platform.http;

import io.kodama.platform.capacity.EvictingBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * Counts the memory that the client of an HTTP connection controls: the idle connection, incomplete
 * or unusually large headers, and responses that it has not read. An eviction closes the
 * connection. Precedes the HTTP decoder in the pipeline, and is confined to the event loop.
 */
final class ConnectionMeter extends ChannelDuplexHandler {

  private static final int IDLE_CONNECTION_BYTES = 4 * 1024;

  /** The objects of one decoded header or query parameter. */
  private static final int BYTES_PER_FIELD = 128;

  /** The headers of a smaller request are not measured. */
  private static final int SMALL_REQUEST_BYTES = 2 * 1024;

  /** Headers up to this cost are part of the request's slot in the API or the gateway. */
  private static final int ORDINARY_HEADER_COST = 24 * 1024;

  private static final int MAX_INCOMPLETE_BYTES = 2 * HttpFrontend.MAX_HEADER_BYTES;

  private final Channel channel;
  private final EvictingBudget.Holder memory;
  private final Runnable onRemoved;
  private final Handler<Void> onResponseEnd = _ -> awaitRequest();

  private boolean isAwaitingRequest;
  private long awaitingSinceNanos;

  /** Received bytes that belong to no decoded request. Negative while a body is outstanding. */
  private long undecodedBytes;

  private long headerCost;
  private long unsentBytes;
  private boolean isAwaitingWrite;

  ConnectionMeter(Channel channel, EvictingBudget budget, Runnable onRemoved) {
    this.channel = channel;
    this.onRemoved = onRemoved;
    this.memory = new ConnectionMemory(budget, channel);
  }

  private static final class ConnectionMemory extends EvictingBudget.Holder {
    private final Channel channel;

    ConnectionMemory(EvictingBudget budget, Channel channel) {
      super(budget);
      this.channel = channel;
    }

    @Override
    protected Object owner() {
      return channel.remoteAddress() instanceof InetSocketAddress peer
          ? ClientAddress.network(peer.getAddress().getHostAddress())
          : channel;
    }

    /** Bypasses the handlers of Vert.x and TLS, which would first wait for the unsent data. */
    @Override
    protected void evict() {
      ChannelHandlerContext first = channel.pipeline().firstContext();
      if (first != null) {
        var _ = first.close();
      }
    }
  }

  boolean isWritable() {
    return channel.isWritable();
  }

  /** Returns for how long the connection has waited for a request, or 0 if it has one. */
  long idleNanos(long nowNanos) {
    return isAwaitingRequest ? nowNanos - awaitingSinceNanos : 0;
  }

  /** Takes the end handler of the response. */
  void onRequest(HttpServerRequest request) {
    isAwaitingRequest = false;
    if (undecodedBytes > SMALL_REQUEST_BYTES) {
      measureHeaders(request);
    } else {
      undecodedBytes = 0;
    }
    undecodedBytes -= bodyLength(request);
    request.response().endHandler(onResponseEnd);
    update();
  }

  private void measureHeaders(HttpServerRequest request) {
    long length = request.uri().length();
    long fields = request.uri().chars().filter(next -> next == '&' || next == ';').count();
    for (Map.Entry<String, String> header : request.headers()) {
      length += header.getKey().length() + header.getValue().length() + ": \r\n".length();
      fields++;
    }
    undecodedBytes -= length;
    headerCost = Math.max(0, 2 * length + fields * BYTES_PER_FIELD - ORDINARY_HEADER_COST);
  }

  /** A chunked body is assumed to take all bytes that arrive before the response. */
  private static long bodyLength(HttpServerRequest request) {
    if (request.headers().contains(HttpHeaders.TRANSFER_ENCODING)) {
      return Long.MAX_VALUE / 2;
    }
    // The decoder has rejected a request with an invalid length.
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    return length == null ? 0 : Math.min(Long.parseLong(length.strip()), Long.MAX_VALUE / 2);
  }

  private void awaitRequest() {
    isAwaitingRequest = true;
    awaitingSinceNanos = System.nanoTime();
    undecodedBytes = Math.max(0, undecodedBytes);
    headerCost = 0;
    update();
  }

  private void update() {
    // Assumes the worst for incomplete headers: that each has four bytes.
    long bytes = Math.min(undecodedBytes, MAX_INCOMPLETE_BYTES);
    long incomplete =
        2 * bytes + Math.min(bytes / 4, HeaderLimitingDecoder.MAX_HEADERS) * BYTES_PER_FIELD;
    memory.hold(
        unsentBytes + (isAwaitingRequest ? IDLE_CONNECTION_BYTES + incomplete : headerCost));
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    awaitRequest();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    memory.close();
    onRemoved.run();
  }

  /** Counts after the decoder has run, so that a complete request never counts as incomplete. */
  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof ByteBuf bytes) {
      undecodedBytes += bytes.readableBytes();
    }
    context.fireChannelRead(message);
    if (isAwaitingRequest) {
      update();
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    context.flush();
    countUnsent(context);
  }

  /** An empty write completes when the socket has accepted all earlier ones. */
  private void countUnsent(ChannelHandlerContext context) {
    ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
    unsentBytes = unsent == null ? 0 : unsent.totalPendingWriteBytes();
    update();
    if (unsentBytes > 0 && !isAwaitingWrite && channel.isActive() && !context.isRemoved()) {
      isAwaitingWrite = true;
      context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> recountLater(context));
    }
  }

  /** Netty subtracts a write from the unsent bytes only after its listeners have run. */
  private void recountLater(ChannelHandlerContext context) {
    context
        .executor()
        .execute(
            () -> {
              isAwaitingWrite = false;
              memory.hold(0); // the client has made progress, so the age starts again
              countUnsent(context);
            });
  }
}
