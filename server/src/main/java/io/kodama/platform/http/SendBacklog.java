package io.kodama.platform.http;

import io.netty.channel.epoll.EpollChannelOption;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;

/**
 * What the kernel takes of an answer beyond what is on its way. Left to itself that is megabytes
 * for each connection: an event loop fills them in one go when a hundred downloads begin, and the
 * messages on that loop wait for it.
 */
public final class SendBacklog {

  private static final long BYTES = 128 * 1024;

  private SendBacklog() {}

  /** For the connection of a request, from now on; only Linux has the means. */
  public static void limit(HttpServerRequest request) {
    ((ConnectionBase) request.connection())
        .channelHandlerContext()
        .channel()
        .config()
        .setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, BYTES);
  }
}
