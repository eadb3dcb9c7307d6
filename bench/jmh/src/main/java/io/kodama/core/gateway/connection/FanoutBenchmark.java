package io.kodama.core.gateway.connection;

import io.kodama.core.delivery.memory.MemoryDelivery;
import io.kodama.core.gateway.rooms.RoomFeed;
import io.kodama.core.gateway.rooms.RoomFeeds;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.config.Rate;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.telemetry.Metrics;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures gateway fan-out of one committed message, from the delivery hint to the WebSocket frame
 * bytes for each room member.
 *
 * <p>Covers ordering, encoding once, the hand-off to the event loop, and writing through every
 * outbox. Kernel time is excluded.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class FanoutBenchmark {

  private static final RoomId ROOM = new RoomId(123_456_789_012_345_678L);
  private static final Duration ONE_HOUR = Duration.ofHours(1);
  private static final GatewayConfig CONFIG =
      new GatewayConfig(
          ONE_HOUR,
          ONE_HOUR,
          64 * 1024,
          1024 * 1024,
          20,
          new Rate(100, Duration.ofSeconds(1), 500),
          new Rate(20, Duration.ofSeconds(1), 20),
          1000,
          ONE_HOUR,
          100_000,
          Duration.ofSeconds(1));

  /** Number of connections subscribed to the room on this gateway. */
  @Param({"2", "1000"})
  public int members;

  private final EmbeddedChannel loop = new EmbeddedChannel();
  private final Metrics metrics = new Metrics();
  private final MemoryDelivery delivery = new MemoryDelivery("gateway-1");
  private final String content = "x".repeat(100);
  private RoomFeeds feeds = feeds();
  private long seq;

  /** Replaces the socket: releases each frame that is written. */
  private static final class Sink extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object frame, ChannelPromise promise) {
      ReferenceCountUtil.release(frame);
    }

    @Override
    public void flush(ChannelHandlerContext context) {}
  }

  @SuppressWarnings("NullAway") // there are no gaps, so the stores are never queried
  private RoomFeeds feeds() {
    return new RoomFeeds(delivery, null, null, null, null, Duration.ZERO, Runnable::run, metrics);
  }

  @SuppressWarnings("NullAway") // the benchmark does not join, send or read history
  private FrameHandlers handlers(ConnectionRegistry connections) {
    return new FrameHandlers(
        CONFIG,
        InstantSource.system(),
        metrics,
        connections,
        feeds,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  @Setup
  public void setUp() {
    ConnectionRegistry connections =
        new ConnectionRegistry(100_000, Duration.ofSeconds(1), InstantSource.system(), metrics);
    FrameHandlers handlers = handlers(connections);
    LoopConnections onLoop =
        new LoopConnections(
            loop.eventLoop(),
            Duration.ofSeconds(1),
            InstantSource.system(),
            metrics,
            new BackgroundJob("timers"),
            HeapShare.CONNECTION_BUFFERS.newBudget(),
            () -> 1);
    RoomFeed feed = feeds.retain(List.of(ROOM)).getFirst();
    feeds.initialize(Map.of(feed, RoomHead.START));
    for (int i = 0; i < members; i++) {
      EmbeddedChannel socket = new EmbeddedChannel(new Sink());
      GatewayConnection connection = new GatewayConnection(i, socket, onLoop, handlers);
      onLoop.add(connection);
      connection.subscriptions().subscribe(feed, RoomHead.START);
    }
  }

  @TearDown
  public void tearDown() {
    metrics.close();
  }

  @Benchmark
  public void oneMessageToAll() {
    seq++;
    Message message =
        new Message(
            ROOM,
            seq,
            new MessageId(seq),
            new UserId(1),
            new UUID(1, seq),
            "text",
            content,
            Instant.EPOCH);
    feeds.accept(List.of(message), Instant.EPOCH);
    loop.runPendingTasks();
  }
}
