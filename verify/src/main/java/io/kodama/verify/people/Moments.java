package io.kodama.verify.people;

import io.kodama.verify.people.Population.Room;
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
public final class Moments {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final List<String> VALUES = List.of("price", "topic", "stage");

  /** One in this many iterations is a burst, about one every ten seconds. */
  private static final int FLOODS = 400;

  /** The burst limit of one connection, and the number of such bursts that a room accepts. */
  private static final int FLOOD = 45;

  private static final int FLOODING = 3;

  /** One in this many devices is a slow consumer. */
  private static final int SLOW = 5;

  private final World world;
  private final Map<Integer, List<Device>> devices;
  private final List<Room> rooms;
  private final Room largest;
  private final SplittableRandom random;
  private final Thread thread = Thread.ofVirtual().name("moments").unstarted(this::run);
  private volatile boolean ending;

  public Moments(
      World world, Map<Integer, List<Device>> devices, List<Room> rooms, SplittableRandom random) {
    this.world = world;
    this.devices = devices;
    this.rooms = List.copyOf(rooms);
    this.largest =
        rooms.stream().max(Comparator.comparingInt(room -> room.members().size())).orElseThrow();
    this.random = random;
    List<Device> all = all();
    for (int i = SLOW - 1; i < all.size(); i += SLOW) {
      all.get(i).readSlowly();
    }
  }

  private List<Device> all() {
    return devices.values().stream().flatMap(List::stream).toList();
  }

  public void start() {
    thread.start();
  }

  private void run() {
    while (!ending) {
      if (random.nextInt(FLOODS) == 0) {
        for (int i = 0; i < FLOODING; i++) {
          anyDevice(largest).publish(largest.number(), Watching.FLOOD, "", FLOOD);
        }
      } else {
        Room room = rooms.get(random.nextInt(rooms.size()));
        switch (random.nextInt(4)) {
          case 0 -> value(room);
          case 1 -> anyDevice(room).publish(room.number(), "cursor", "here", 1);
          default -> anyDevice(room).publish(room.number(), "heart", "", 1 + random.nextInt(3));
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private void value(Room room) {
    String name = VALUES.get(random.nextInt(VALUES.size()));
    anyDevice(room).publish(room.number(), name, "last", 1);
  }

  private Device anyDevice(Room room) {
    int member = room.members().get(random.nextInt(room.members().size()));
    List<Device> some = devices.getOrDefault(member, List.of());
    return some.get(random.nextInt(some.size()));
  }

  /** Stops the workload and publishes a final retained value of each kind in every room. */
  public void end() throws InterruptedException {
    ending = true;
    thread.join();
    for (Room room : rooms) {
      value(room);
      anyDevice(room).publish(room.number(), "cursor", "here", 1);
    }
  }

  /**
   * Reconnects one device of each user as a late joiner and waits until all subscribers of a room
   * agree on its retained values. Returns false on timeout.
   */
  public boolean comeToRest(Duration atMost) {
    List<Device> late = devices.values().stream().map(List::getFirst).toList();
    int next = world.nextConnection();
    late.forEach(Device::comeAgain);
    long until = System.nanoTime() + atMost.toNanos();
    boolean same = false;
    while (!same && System.nanoTime() < until) {
      LockSupport.parkNanos(POLL_NANOS);
      same = late.stream().allMatch(device -> device.connection() >= next) && allKnowTheSame();
    }
    return same;
  }

  private boolean allKnowTheSame() {
    Map<Integer, Map<String, Long>> known = new HashMap<>();
    for (Device device : all()) {
      if (!device.online()) {
        return false;
      }
      Map<Integer, Map<String, Long>> kept = device.kept();
      for (Room room : rooms) {
        if (room.members().contains(device.person().number())) {
          Map<String, Long> own = kept.getOrDefault(room.number(), Map.of());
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
