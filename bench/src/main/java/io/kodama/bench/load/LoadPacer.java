package io.kodama.bench.load;

import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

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

  /** A sender and the room that it sends to. */
  private record SendSlot(SimulatedUser member, SimulatedRoom room) {}

  /**
   * Sends at the given rate, round-robin over all users and their rooms.
   *
   * @return a future that completes when the last scheduled message has been sent
   */
  public static CompletableFuture<Void> run(
      List<SimulatedUser> members, double perSecond, double seconds, long seed) {
    long start = System.nanoTime() + 1_000_000;
    long end = start + (long) (seconds * 1e9);
    List<CompletableFuture<Void>> loops = new ArrayList<>();
    SplittableRandom random = new SplittableRandom(seed);
    slotsByLoop(members)
        .forEach(
            (loop, slots) -> {
              double share = perSecond * slots.size() / countSlots(members);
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
    Map<EventLoop, List<SendSlot>> byLoop = slotsByLoop(members);
    int rest = messages;
    int left = byLoop.size();
    for (Map.Entry<EventLoop, List<SendSlot>> entry : byLoop.entrySet()) {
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
      List<SendSlot> slots,
      int from,
      int to,
      long due,
      CompletableFuture<Void> done) {
    Set<SimulatedUser> dirty = new HashSet<>();
    int at = from;
    for (; at < to && at < from + BATCH_SIZE; at++) {
      send(slots.get(at % slots.size()), due, dirty);
    }
    dirty.forEach(SimulatedUser::flush);
    if (at == to) {
      done.complete(null);
    } else {
      int next = at;
      loop.execute(() -> sendBatch(loop, slots, next, to, due, done));
    }
  }

  private static void send(SendSlot slot, long due, Set<SimulatedUser> dirty) {
    slot.member.send(slot.room, due);
    dirty.add(slot.member);
  }

  private static int countSlots(List<SimulatedUser> members) {
    return members.stream().mapToInt(member -> member.rooms().size()).sum();
  }

  private static Map<EventLoop, List<SendSlot>> slotsByLoop(List<SimulatedUser> members) {
    Map<EventLoop, List<SendSlot>> slots = new HashMap<>();
    for (SimulatedUser member : members) {
      for (SimulatedRoom room : member.rooms()) {
        slots
            .computeIfAbsent(member.loop(), any -> new ArrayList<>())
            .add(new SendSlot(member, room));
      }
    }
    return slots;
  }

  private static final class LoopPacer {

    private final EventLoop loop;
    private final List<SendSlot> slots;
    private final double meanIntervalNanos;
    private final long end;
    private final SplittableRandom random;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final Set<SimulatedUser> dirty = new HashSet<>();
    private long due;
    private int next;

    LoopPacer(
        EventLoop loop,
        List<SendSlot> slots,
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
      dirty.forEach(SimulatedUser::flush);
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
