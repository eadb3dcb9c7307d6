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
public final class Pacer {

  /** Minimum time between ticks. Messages that become due in between are sent in one write. */
  private static final long TICK_NANOS = 200_000;

  /** Maximum number of messages sent before the loop reads again. */
  private static final int SLICE = 1000;

  private Pacer() {}

  /** A sender and the room that it sends to. */
  private record Turn(Member member, Room room) {}

  /**
   * Sends at the given rate, round-robin over all users and their rooms.
   *
   * @return a future that completes when the last scheduled message has been sent
   */
  public static CompletableFuture<Void> run(
      List<Member> members, double perSecond, double seconds, long seed) {
    long start = System.nanoTime() + 1_000_000;
    long end = start + (long) (seconds * 1e9);
    List<CompletableFuture<Void>> loops = new ArrayList<>();
    SplittableRandom random = new SplittableRandom(seed);
    turnsByLoop(members)
        .forEach(
            (loop, turns) -> {
              double share = perSecond * turns.size() / turns(members);
              Loop pace = new Loop(loop, turns, 1e9 / share, start, end, random.split());
              loops.add(pace.done);
              loop.execute(pace::tick);
            });
    return CompletableFuture.allOf(loops.toArray(CompletableFuture[]::new));
  }

  /** Sends a burst of messages, all scheduled for now. */
  public static CompletableFuture<Void> atOnce(List<Member> members, int messages) {
    long due = System.nanoTime();
    List<CompletableFuture<Void>> loops = new ArrayList<>();
    Map<EventLoop, List<Turn>> byLoop = turnsByLoop(members);
    int rest = messages;
    int left = byLoop.size();
    for (Map.Entry<EventLoop, List<Turn>> entry : byLoop.entrySet()) {
      int share = rest / left--;
      rest -= share;
      CompletableFuture<Void> done = new CompletableFuture<>();
      loops.add(done);
      EventLoop loop = entry.getKey();
      loop.execute(() -> slice(loop, entry.getValue(), 0, share, due, done));
    }
    return CompletableFuture.allOf(loops.toArray(CompletableFuture[]::new));
  }

  private static void slice(
      EventLoop loop, List<Turn> turns, int from, int to, long due, CompletableFuture<Void> done) {
    Set<Member> dirty = new HashSet<>();
    int at = from;
    for (; at < to && at < from + SLICE; at++) {
      send(turns.get(at % turns.size()), due, dirty);
    }
    dirty.forEach(Member::flush);
    if (at == to) {
      done.complete(null);
    } else {
      int next = at;
      loop.execute(() -> slice(loop, turns, next, to, due, done));
    }
  }

  private static void send(Turn turn, long due, Set<Member> dirty) {
    turn.member.send(turn.room, due);
    dirty.add(turn.member);
  }

  private static int turns(List<Member> members) {
    return members.stream().mapToInt(member -> member.rooms().size()).sum();
  }

  private static Map<EventLoop, List<Turn>> turnsByLoop(List<Member> members) {
    Map<EventLoop, List<Turn>> turns = new HashMap<>();
    for (Member member : members) {
      for (Room room : member.rooms()) {
        turns.computeIfAbsent(member.loop(), any -> new ArrayList<>()).add(new Turn(member, room));
      }
    }
    return turns;
  }

  private static final class Loop {

    private final EventLoop loop;
    private final List<Turn> turns;
    private final double meanGap;
    private final long end;
    private final SplittableRandom random;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final Set<Member> dirty = new HashSet<>();
    private long due;
    private int next;

    Loop(
        EventLoop loop,
        List<Turn> turns,
        double meanGap,
        long start,
        long end,
        SplittableRandom random) {
      this.loop = loop;
      this.turns = turns;
      this.meanGap = meanGap;
      this.end = end;
      this.random = random;
      this.due = start + gap();
      this.next = random.nextInt(turns.size());
    }

    private long gap() {
      return (long) (-Math.log(1 - random.nextDouble()) * meanGap);
    }

    void tick() {
      long now = System.nanoTime();
      for (int i = 0; i < SLICE && due <= now && due < end; i++) {
        send(turns.get(next++ % turns.size()), due, dirty);
        due += gap();
      }
      dirty.forEach(Member::flush);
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
