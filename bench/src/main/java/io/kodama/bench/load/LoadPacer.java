package io.kodama.bench.load;

import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Generates open-model load: messages are scheduled by a Poisson process, regardless of how the
 * server responds. Each event loop schedules its own users. Latency counts from the scheduled time,
 * even if a message is sent late.
 */
public final class LoadPacer {

  /** Minimum time between ticks. Messages that become due in between are sent in one write. */
  private static final long TICK_NANOS = 200_000;

  /** Maximum number of messages sent before the loop reads again. */
  private static final int BATCH_SIZE = 1000;

  private LoadPacer() {}

  /** A user and the room that the user sends to. */
  public interface Sender {

    /** Returns the event loop on which the other methods are called. */
    EventLoop loop();

    /** Sends or buffers a message that was scheduled for this {@link System#nanoTime}. */
    void send(long dueNanos);

    /** Sends the buffered messages. */
    default void flush() {}
  }

  private record SendSlot(SimulatedUser member, SimulatedRoom room) implements Sender {

    @Override
    public EventLoop loop() {
      return member.loop();
    }

    @Override
    public void send(long dueNanos) {
      member.send(room, dueNanos);
    }

    @Override
    public void flush() {
      member.flush();
    }
  }

  /**
   * Sends at the given rate, round-robin over all users and their rooms.
   *
   * @return a future that completes when the last scheduled message has been sent
   */
  public static CompletableFuture<Void> run(
      List<SimulatedUser> members, double perSecond, double seconds, long seed) {
    return pace(senders(members), perSecond, seconds, seed);
  }

  /** Does the same as {@link #run} for any senders. */
  public static CompletableFuture<Void> pace(
      List<? extends Sender> senders, double perSecond, double seconds, long seed) {
    long start = System.nanoTime() + 1_000_000;
    long end = start + (long) (seconds * 1e9);
    List<CompletableFuture<Void>> loops = new ArrayList<>();
    SplittableRandom random = new SplittableRandom(seed);
    byLoop(senders)
        .forEach(
            (loop, slots) -> {
              double share = perSecond * slots.size() / senders.size();
              LoopPacer pace = new LoopPacer(loop, slots, 1e9 / share, start, end, random.split());
              loops.add(pace.done);
              loop.execute(pace::tick);
            });
    return CompletableFuture.allOf(loops.toArray(CompletableFuture[]::new));
  }

  /** Sends a burst of messages, all scheduled for now. */
  public static CompletableFuture<Void> burst(List<SimulatedUser> members, int messages) {
    long due = System.nanoTime();
    List<CompletableFuture<Void>> loops = new ArrayList<>();
    Map<EventLoop, List<Sender>> byLoop = byLoop(senders(members));
    int rest = messages;
    int left = byLoop.size();
    for (Map.Entry<EventLoop, List<Sender>> entry : byLoop.entrySet()) {
      int share = rest / left--;
      rest -= share;
      CompletableFuture<Void> done = new CompletableFuture<>();
      loops.add(done);
      EventLoop loop = entry.getKey();
      loop.execute(() -> sendBatch(loop, entry.getValue(), 0, share, due, done));
    }
    return CompletableFuture.allOf(loops.toArray(CompletableFuture[]::new));
  }

  private static void sendBatch(
      EventLoop loop,
      List<Sender> slots,
      int from,
      int to,
      long due,
      CompletableFuture<Void> done) {
    List<Sender> dirty = new ArrayList<>();
    int at = from;
    for (; at < to && at < from + BATCH_SIZE; at++) {
      send(slots.get(at % slots.size()), due, dirty);
    }
    dirty.forEach(Sender::flush);
    if (at == to) {
      done.complete(null);
    } else {
      int next = at;
      loop.execute(() -> sendBatch(loop, slots, next, to, due, done));
    }
  }

  private static void send(Sender sender, long due, List<Sender> dirty) {
    sender.send(due);
    dirty.add(sender);
  }

  private static List<SendSlot> senders(List<SimulatedUser> members) {
    return members.stream()
        .flatMap(member -> member.rooms().stream().map(room -> new SendSlot(member, room)))
        .toList();
  }

  private static Map<EventLoop, List<Sender>> byLoop(List<? extends Sender> senders) {
    return senders.stream().collect(Collectors.groupingBy(Sender::loop));
  }

  private static final class LoopPacer {

    private final EventLoop loop;
    private final List<Sender> slots;
    private final double meanIntervalNanos;
    private final long end;
    private final SplittableRandom random;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final List<Sender> dirty = new ArrayList<>();
    private long due;
    private int next;

    LoopPacer(
        EventLoop loop,
        List<Sender> slots,
        double meanIntervalNanos,
        long start,
        long end,
        SplittableRandom random) {
      this.loop = loop;
      this.slots = slots;
      this.meanIntervalNanos = meanIntervalNanos;
      this.end = end;
      this.random = random;
      this.due = start + nextInterval();
      this.next = random.nextInt(slots.size());
    }

    private long nextInterval() {
      return (long) (-Math.log(1 - random.nextDouble()) * meanIntervalNanos);
    }

    void tick() {
      long now = System.nanoTime();
      for (int i = 0; i < BATCH_SIZE && due <= now && due < end; i++) {
        send(slots.get(next++ % slots.size()), due, dirty);
        due += nextInterval();
      }
      dirty.forEach(Sender::flush);
      dirty.clear();
      if (due >= end) {
        done.complete(null);
      } else {
        long wait = Math.max(TICK_NANOS, due - System.nanoTime());
        loop.schedule(this::tick, due <= now ? 0 : wait, TimeUnit.NANOSECONDS);
      }
    }
  }
}
