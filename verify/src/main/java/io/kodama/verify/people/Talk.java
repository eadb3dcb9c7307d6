package io.kodama.verify.people;

import io.kodama.verify.people.Population.Room;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * An open-loop workload that sends messages at a mean rate, regardless of how the server responds.
 * Small rooms are busier than large ones, which keeps the mean fan-out low. Messages that cannot be
 * sent because too many are unacked are counted and skipped. Runs on one virtual thread.
 */
public final class Talk {

  private static final long TICK_NANOS = 2_000_000;
  private static final int TRIES = 3;

  /** One in this many messages is followed by a typing indicator and a read marker. */
  private static final int SIGNALS = 50;

  private final Map<Integer, List<Device>> devices;
  private final List<Room> turns = new ArrayList<>();
  private final SplittableRandom random;
  private final double perSecond;
  private final AtomicLong heldBack = new AtomicLong();
  private final Thread thread = Thread.ofVirtual().name("talk").unstarted(this::run);
  private volatile boolean ending;

  /**
   * @param rooms the rooms to send to; a guest sends to its guest room only through {@link Guests}
   */
  public Talk(
      Map<Integer, List<Device>> devices,
      List<Room> rooms,
      double perSecond,
      SplittableRandom random) {
    this.devices = devices;
    this.perSecond = perSecond;
    this.random = random;
    int largest = rooms.stream().mapToInt(room -> room.members().size()).max().orElse(1);
    for (Room room : rooms) {
      for (int i = 0; i < Math.max(1, largest / room.members().size()); i++) {
        turns.add(room);
      }
    }
  }

  public void start() {
    thread.start();
  }

  /** Returns the number of messages that were due but skipped. */
  public long heldBack() {
    return heldBack.get();
  }

  /** Stops the workload. No new message is sent after this returns. */
  public void end() throws InterruptedException {
    ending = true;
    thread.join();
  }

  private void run() {
    long due = System.nanoTime();
    while (!ending) {
      long now = System.nanoTime();
      while (due <= now) {
        turn();
        due += (long) (-Math.log(1 - random.nextDouble()) / perSecond * 1e9);
      }
      LockSupport.parkNanos(TICK_NANOS);
    }
  }

  private void turn() {
    Room room = turns.get(random.nextInt(turns.size()));
    for (int i = 0; i < TRIES; i++) {
      Device device = anyDevice(room);
      if (device.say(room.number())) {
        if (random.nextInt(SIGNALS) == 0) {
          device.signal(room.number());
        }
        return;
      }
    }
    heldBack.incrementAndGet();
  }

  private Device anyDevice(Room room) {
    List<Device> some =
        devices.getOrDefault(room.members().get(random.nextInt(settled(room))), List.of());
    return some.get(random.nextInt(some.size()));
  }

  /** Returns the member count without the guest, who is the last member of a guest's room. */
  private static int settled(Room room) {
    return room.guest() ? room.members().size() - 1 : room.members().size();
  }
}
