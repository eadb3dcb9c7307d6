package io.kodama.bench.live;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The WebSocket connections to one server, with their event loops. */
public final class ClientConnections implements AutoCloseable {

  private static final int MAX_CONCURRENT_CONNECTS = 256;

  private final EventLoopGroup loops;
  private final Map<EventLoop, EventCounter> counts = new HashMap<>();
  private final List<LiveClient> clients = new ArrayList<>();

  /**
   * Connects one client for each protocol, and waits until all are subscribed.
   *
   * @param threads the number of event loops
   * @param servers the addresses that clients connect to, round-robin
   */
  public ClientConnections(
      int threads,
      List<URI> servers,
      boolean usesTextFrames,
      List<? extends ClientProtocol> protocols) {
    loops = new MultiThreadIoEventLoopGroup(threads, EpollIoHandler.newFactory());
    Semaphore slots = new Semaphore(MAX_CONCURRENT_CONNECTS);
    for (int i = 0; i < protocols.size(); i++) {
      slots.acquireUninterruptibly();
      URI server = servers.get(i % servers.size());
      EventLoop loop = loops.next();
      EventCounter count = counts.computeIfAbsent(loop, one -> new EventCounter());
      LiveClient client = new LiveClient(server, protocols.get(i), usesTextFrames, count);
      clients.add(client);
      client.ready().whenComplete((done, failure) -> slots.release());
      new Bootstrap()
          .group(loop)
          .channel(EpollSocketChannel.class)
          .option(ChannelOption.TCP_NODELAY, true)
          .handler(client)
          .connect(server.getHost(), server.getPort())
          .addListener(
              connected -> {
                if (!connected.isSuccess()) {
                  client.ready().completeExceptionally(connected.cause());
                }
              });
    }
    try {
      clients.forEach(client -> client.ready().join());
    } catch (CompletionException e) {
      close();
      throw new IllegalStateException("Some clients failed to connect to " + servers, e.getCause());
    }
  }

  public LiveClient get(int client) {
    return clients.get(client);
  }

  /** Returns the number of connections that have been closed. */
  public long closedCount() {
    return clients.stream().filter(client -> !client.isOpen()).count();
  }

  long receivedCount() {
    return counts.values().stream().mapToLong(EventCounter::events).sum();
  }

  @Override
  public void close() {
    clients.forEach(LiveClient::close);
    loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3000);
  }
}
