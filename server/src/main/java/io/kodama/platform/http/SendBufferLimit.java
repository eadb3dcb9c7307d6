package io.kodama.platform.http;

import io.netty.channel.epoll.EpollChannelOption;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;

/**
 * Limits the unsent response data that the kernel buffers. The default is megabytes per connection.
 * When a hundred downloads start, an event loop fills those buffers in one pass and delays the
 * messages on that loop.
 */
public final class SendBufferLimit {

  private static final long MAX_UNSENT_BYTES = 128 * 1024;

  private SendBufferLimit() {}

  /** Applies the limit to the request's connection from now on. Effective only on Linux. */
  public static void apply(HttpServerRequest request) {
    ((ConnectionBase) request.connection())
        .channelHandlerContext()
        .channel()
        .config()
        .setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, MAX_UNSENT_BYTES);
  }
}
