package io.kodama.core.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Uses a real event loop, which runs all its tasks before it polls its sockets again. */
class LiveEventSchedulerIT {

  private static final int VIEWERS = 400;

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final CompletableFuture<Integer> flushedWhenRead = new CompletableFuture<>();
  private int flushed;

  @AfterEach
  void stop() {
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  @Test
  void shouldReadInboundDataDuringRound() throws Exception {
    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Channel reading = connect(port);
      try (Socket sender = port.accept()) {
        LiveEventScheduler loop =
            new LiveEventScheduler(
                reading.eventLoop(), IdleLiveConnection::lastWriteNanos, _ -> {});
        loop.execute(
            () -> {
              for (int i = 0; i < VIEWERS; i++) {
                loop.flushSoon(
                    new LiveEventWriter(new IdleLiveConnection(slowSocket(sender)), loop, 1 << 20));
              }
            });

        assertThat(flushedWhenRead.get(60, TimeUnit.SECONDS)).isLessThan(VIEWERS / 2);
      }
    }
  }

  private Channel connect(ServerSocket port) {
    return new Bootstrap()
        .group(loops)
        .channel(NioSocketChannel.class)
        .handler(
            new SimpleChannelInboundHandler<Object>() {
              @Override
              protected void channelRead0(ChannelHandlerContext context, Object bytes) {
                flushedWhenRead.complete(flushed);
              }
            })
        .connect(port.getLocalSocketAddress())
        .syncUninterruptibly()
        .channel();
  }

  /** Returns a slow channel. The sender writes when the first such channel is flushed. */
  private EmbeddedChannel slowSocket(Socket sender) {
    return new EmbeddedChannel(
        new ChannelOutboundHandlerAdapter() {
          @Override
          public void flush(ChannelHandlerContext context) throws Exception {
            if (flushed++ == 0) {
              sender.getOutputStream().write(1);
            }
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(200));
          }
        });
  }
}
