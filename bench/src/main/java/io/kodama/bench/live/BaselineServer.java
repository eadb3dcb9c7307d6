package io.kodama.bench.live;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * A minimal fan-out server that measures the socket throughput limit of this machine. Runs as a
 * separate process.
 *
 * <p>For each event received, it writes the same number of bytes to as many sockets as a room has
 * watchers, batching each socket's pending events into one write. It has no users, slow-reader
 * handling or encoding.
 */
public final class BaselineServer {

  private static final int MASKED_FRAME_BYTES = 6 + LiveClient.DATA_BYTES;
  private static final int FRAME_BYTES = 2 + LiveClient.DATA_BYTES;
  private static final int MAX_FRAMES_PER_WRITE = 1_000;
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final ByteBuf frames = Unpooled.directBuffer(MAX_FRAMES_PER_WRITE * FRAME_BYTES);
  private final Map<EventLoop, Writer> writers = new ConcurrentHashMap<>();
  private final AtomicInteger connected = new AtomicInteger();
  private final int watchers;

  /** Number of pending events per socket, indexed by socket number. */
  private final AtomicIntegerArray pendingEvents;

  private BaselineServer(int clients, int watchers) {
    this.watchers = watchers;
    this.pendingEvents = new AtomicIntegerArray(clients);
    for (int i = 0; i < MAX_FRAMES_PER_WRITE; i++) {
      frames.writeByte(0x82).writeByte(LiveClient.DATA_BYTES).writeZero(LiveClient.DATA_BYTES);
    }
  }

  /** Listens until the process is terminated. Arguments: port, clients, watchers per room. */
  public static void main(String[] args) throws InterruptedException {
    new BaselineServer(Integer.parseInt(args[1]), Integer.parseInt(args[2]))
        .listen(Integer.parseInt(args[0]));
  }

  private void listen(int port) throws InterruptedException {
    EventLoopGroup loops =
        new MultiThreadIoEventLoopGroup(
            Runtime.getRuntime().availableProcessors(), EpollIoHandler.newFactory());
    new ServerBootstrap()
        .group(loops)
        .channel(EpollServerSocketChannel.class)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                channel.pipeline().addLast(new ConnectionHandler());
              }
            })
        .bind("127.0.0.1", port)
        .sync()
        .channel()
        .closeFuture()
        .sync();
  }

  private record Watcher(int number, Channel channel) {}

  /** Writes to the sockets of one event loop. Runs on that loop. */
  private final class Writer implements Runnable {

    private final List<Watcher> sockets = new ArrayList<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    /** Earliest time of the next run. Under load, events accumulate between runs, as in Kodama. */
    private long nextNanos = System.nanoTime();

    void schedule(EventLoop loop) {
      loop.schedule(this, nextNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void run() {
      isScheduled.set(false);
      long began = System.nanoTime();
      boolean isFlood = false;
      for (Watcher socket : sockets) {
        for (int due = pendingEvents.getAndSet(socket.number(), 0);
            due > 0;
            due -= MAX_FRAMES_PER_WRITE) {
          ByteBuf bytes =
              frames.retainedSlice(0, Math.min(due, MAX_FRAMES_PER_WRITE) * FRAME_BYTES);
          socket.channel().writeAndFlush(bytes, socket.channel().voidPromise());
          isFlood |= due > 1;
        }
      }
      long ended = System.nanoTime();
      nextNanos = isFlood ? ended + Math.min(ended - began, MAX_PAUSE_NANOS) : ended;
    }
  }

  private final class ConnectionHandler extends ByteToMessageDecoder {

    private int number = -1;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (number >= 0) {
        int events = in.readableBytes() / MASKED_FRAME_BYTES;
        in.skipBytes(events * MASKED_FRAME_BYTES);
        publish(events);
      } else if (in.bytesBefore((byte) '\n') >= 0) {
        in.skipBytes(in.readableBytes());
        upgrade(context.channel());
      }
    }

    private void upgrade(Channel channel) {
      number = connected.getAndIncrement();
      writers
          .computeIfAbsent(channel.eventLoop(), _ -> new Writer())
          .sockets
          .add(new Watcher(number, channel));
      String response = "HTTP/1.1 101 Switching Protocols\r\n\r\n";
      channel.writeAndFlush(Unpooled.copiedBuffer(response, StandardCharsets.US_ASCII));
    }

    private void publish(int events) {
      for (int i = 0; i < watchers; i++) {
        pendingEvents.addAndGet((number + i) % pendingEvents.length(), events);
      }
      writers.forEach(
          (loop, writer) -> {
            if (writer.isScheduled.compareAndSet(false, true)) {
              loop.execute(() -> writer.schedule(loop));
            }
          });
    }
  }
}
