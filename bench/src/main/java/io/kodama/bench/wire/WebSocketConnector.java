package io.kodama.bench.wire;

import io.kodama.client.frame.FrameCodec;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.FastThreadLocal;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Opens connections on the event loops shared by a run. Thread-safe. */
public final class WebSocketConnector implements AutoCloseable {

  private static final int CONNECT_TIMEOUT_MS = 10_000;

  private final FrameCodec codec = new FrameCodec();
  private final EventLoopGroup loops;
  private final Class<? extends SocketChannel> channel;
  private final FastThreadLocal<FastFrameParser> parsers;

  /**
   * @param threads the number of event loops; each handles about 100,000 frames per second
   */
  public WebSocketConnector(int threads, ClientIdCodec ids) {
    boolean epoll = Epoll.isAvailable();
    IoHandlerFactory handler = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    loops = new MultiThreadIoEventLoopGroup(threads, handler);
    channel = epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    parsers =
        new FastThreadLocal<>() {
          @Override
          protected FastFrameParser initialValue() {
            return new FastFrameParser(ids, codec);
          }
        };
  }

  FrameCodec codec() {
    return codec;
  }

  FastFrameParser parserForCurrentLoop() {
    return parsers.get();
  }

  /** Returns the next event loop, round-robin. */
  public EventLoop nextLoop() {
    return loops.next();
  }

  /**
   * Connects and reports success or failure to the listener.
   *
   * @param loop the event loop for the connection
   * @param localAddress the source address, which has about 28,000 ports per server, or null to let
   *     the system choose
   */
  public void connect(
      EventLoop loop, URI server, @Nullable String localAddress, FrameListener listener) {
    Bootstrap bootstrap = bootstrap(loop).handler(new MinimalWebSocket(this, server, listener));
    if (localAddress != null && Epoll.isAvailable()) {
      // Otherwise the kernel searches for a port that is free for all destinations, which slows
      // down as ports are used up.
      bootstrap.option(EpollChannelOption.IP_BIND_ADDRESS_NO_PORT, true);
    }
    int port = server.getPort() > 0 ? server.getPort() : 80;
    InetSocketAddress to = new InetSocketAddress(server.getHost(), port);
    ChannelFuture connecting =
        localAddress == null
            ? bootstrap.connect(to)
            : bootstrap.connect(to, new InetSocketAddress(localAddress, 0));
    connecting.addListener(
        done -> {
          if (!done.isSuccess()) {
            listener.onClosed("not connected: " + done.cause());
          }
        });
  }

  Bootstrap bootstrap(EventLoop loop) {
    return new Bootstrap()
        .group(loop)
        .channel(channel)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS);
  }

  @Override
  public void close() {
    loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3000);
  }
}
