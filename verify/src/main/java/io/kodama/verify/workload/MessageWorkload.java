package io.kodama.verify.workload;

import io.kodama.verify.workload.Population.Room;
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
public final class MessageWorkload {

  private static final long TICK_NANOS = 2_000_000;
  private static final int MAX_ATTEMPTS = 3;

  /** One in this many messages is followed by a typing indicator and a read marker. */
  private static final int SIGNAL_ONE_IN = 50;

  private final Map<Integer, List<SimulatedDevice>> devices;
  private final List<Room> weightedRooms = new ArrayList<>();
  private final SplittableRandom random;
  private final double perSecond;
  private final AtomicLong skipped = new AtomicLong();
  private final Thread thread = Thread.ofVirtual().name("talk").unstarted(this::run);
  private volatile boolean stopping;

  /**
   * @param rooms the rooms to send to; a guest sends to its guest room only through {@link
   *     GuestWorkload}
   */
  public MessageWorkload(
      Map<Integer, List<SimulatedDevice>> devices,
      List<Room> rooms,
      double perSecond,
      SplittableRandom random) {
    this.devices = devices;
    this.perSecond = perSecond;
    this.random = random;
    int largest = rooms.stream().mapToInt(room -> room.members().size()).max().orElse(1);
    for (Room room : rooms) {
      for (int i = 0; i < Math.max(1, largest / room.members().size()); i++) {
        weightedRooms.add(room);
      }
    }
  }

  public void start() {
    thread.start();
  }

  /** Returns the number of messages that were due but skipped. */
  public long skipped() {
    return skipped.get();
  }

  /** Stops the workload. No new message is sent after this returns. */
  public void stop() throws InterruptedException {
    stopping = true;
    thread.join();
  }

  private void run() {
    long due = System.nanoTime();
    while (!stopping) {
      long now = System.nanoTime();
      while (due <= now) {
        sendOne();
        due += (long) (-Math.log(1 - random.nextDouble()) / perSecond * 1e9);
      }
      LockSupport.parkNanos(TICK_NANOS);
    }
  }

  private void sendOne() {
    Room room = weightedRooms.get(random.nextInt(weightedRooms.size()));
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      SimulatedDevice device = anyDevice(room);
      if (device.sendMessage(room.number())) {
        if (random.nextInt(SIGNAL_ONE_IN) == 0) {
          device.sendSignals(room.number());
        }
        return;
      }
    }
    skipped.incrementAndGet();
  }

  private SimulatedDevice anyDevice(Room room) {
    List<SimulatedDevice> some =
        devices.getOrDefault(room.members().get(random.nextInt(regularMembers(room))), List.of());
    return some.get(random.nextInt(some.size()));
  }

  /** Returns the member count without the guest, who is the last member of a guest's room. */
  private static int regularMembers(Room room) {
    return room.guest() ? room.members().size() - 1 : room.members().size();
  }
}
