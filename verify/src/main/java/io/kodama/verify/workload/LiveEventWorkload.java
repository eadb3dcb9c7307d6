package io.kodama.verify.workload;

import io.kodama.verify.workload.Population.Room;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A workload that publishes live events in the users' rooms, both transient events and retained
 * values. It occasionally sends a burst to the largest room, where some devices are slow consumers.
 * Runs on one virtual thread.
 */
public final class LiveEventWorkload {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final List<String> VALUES = List.of("price", "topic", "stage");

  /** One in this many iterations is a burst, about one every ten seconds. */
  private static final int BURST_ONE_IN = 400;

  /** The burst limit of one connection, and the number of such bursts that a room accepts. */
  private static final int BURST_SIZE = 45;

  private static final int BURST_CONNECTIONS = 3;

  /** One in this many devices is a slow consumer. */
  private static final int SLOW_ONE_IN = 5;

  private final RunContext world;
  private final Map<Integer, List<SimulatedDevice>> devices;
  private final List<Room> rooms;
  private final Room largest;
  private final SplittableRandom random;
  private final Thread thread = Thread.ofVirtual().name("moments").unstarted(this::run);
  private volatile boolean stopping;

  public LiveEventWorkload(
      RunContext world,
      Map<Integer, List<SimulatedDevice>> devices,
      List<Room> rooms,
      SplittableRandom random) {
    this.world = world;
    this.devices = devices;
    this.rooms = List.copyOf(rooms);
    this.largest =
        rooms.stream().max(Comparator.comparingInt(room -> room.members().size())).orElseThrow();
    this.random = random;
    if (world.intensity() == Intensity.FULL) {
      List<SimulatedDevice> all = allDevices();
      for (int i = SLOW_ONE_IN - 1; i < all.size(); i += SLOW_ONE_IN) {
        all.get(i).readSlowly();
      }
    }
  }

  private List<SimulatedDevice> allDevices() {
    return devices.values().stream().flatMap(List::stream).toList();
  }

  public void start() {
    thread.start();
  }

  private void run() {
    while (!stopping) {
      if (world.intensity() == Intensity.FULL && random.nextInt(BURST_ONE_IN) == 0) {
        for (int i = 0; i < BURST_CONNECTIONS; i++) {
          anyDevice(largest)
              .publish(largest.number(), DeviceLiveEvents.BURST_EVENT, "", BURST_SIZE);
        }
      } else {
        Room room = rooms.get(random.nextInt(rooms.size()));
        switch (random.nextInt(4)) {
          case 0 -> publishValue(room);
          case 1 -> anyDevice(room).publish(room.number(), "cursor", "here", 1);
          default -> anyDevice(room).publish(room.number(), "heart", "", 1 + random.nextInt(3));
        }
      }
      world.think(PAUSE_NANOS);
    }
  }

  private void publishValue(Room room) {
    String name = VALUES.get(random.nextInt(VALUES.size()));
    anyDevice(room).publish(room.number(), name, "last", 1);
  }

  private SimulatedDevice anyDevice(Room room) {
    int member = room.members().get(random.nextInt(room.members().size()));
    List<SimulatedDevice> some = devices.getOrDefault(member, List.of());
    return some.get(random.nextInt(some.size()));
  }

  /** Stops the workload and publishes a final retained value of each kind in every room. */
  public void stop() throws InterruptedException {
    stopping = true;
    thread.join();
    for (Room room : rooms) {
      publishValue(room);
      anyDevice(room).publish(room.number(), "cursor", "here", 1);
    }
  }

  /**
   * Reconnects one device of each user as a late joiner and waits until all subscribers of a room
   * agree on its retained values. Returns false on timeout.
   */
  public boolean awaitConvergence(Duration timeout) {
    List<SimulatedDevice> late = devices.values().stream().map(List::getFirst).toList();
    int next = world.nextConnection();
    late.forEach(SimulatedDevice::reconnect);
    long deadline = System.nanoTime() + timeout.toNanos();
    boolean same = false;
    while (!same && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_NANOS);
      same = late.stream().allMatch(device -> device.connection() >= next) && haveConverged();
    }
    return same;
  }

  private boolean haveConverged() {
    Map<Integer, Map<String, Long>> known = new HashMap<>();
    for (SimulatedDevice device : allDevices()) {
      if (!device.isOnline()) {
        return false;
      }
      Map<Integer, Map<String, Long>> retained = device.retainedValues();
      for (Room room : rooms) {
        if (room.members().contains(device.person().number())) {
          Map<String, Long> own = retained.getOrDefault(room.number(), Map.of());
          Map<String, Long> others = known.putIfAbsent(room.number(), own);
          if (others != null && !others.equals(own)) {
            return false;
          }
        }
      }
    }
    return true;
  }
}
