package io.kodama.verify.people;

import io.kodama.client.http.KodamaApi;
import io.kodama.verify.people.Population.Room;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Repeatedly removes guests from their rooms and adds them back. A removed guest keeps trying to
 * send, read and subscribe, from its devices and over HTTP. Runs one virtual thread per room.
 */
public final class Guests {

  private static final int PROBES = 5;

  private final Population population;
  private final Map<Integer, List<Device>> devices;
  private final Door door;
  private final Web web;
  private final List<Thread> threads;
  private volatile boolean ending;

  public Guests(
      World world,
      Population population,
      Map<Integer, List<Device>> devices,
      KodamaApi api,
      Web web,
      SplittableRandom random) {
    this.population = population;
    this.devices = devices;
    this.door = new Door(world, api);
    this.web = web;
    this.threads =
        population.guestRooms().stream()
            .map(
                room -> {
                  SplittableRandom own = random.split();
                  return Thread.ofVirtual()
                      .name("guest-" + room.number())
                      .unstarted(() -> run(room, own));
                })
            .toList();
  }

  public void start() {
    threads.forEach(Thread::start);
  }

  /** Stops and waits until all guests are members again. Returns false on timeout. */
  public boolean end(long seconds) throws InterruptedException {
    ending = true;
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    boolean all = true;
    for (Thread thread : threads) {
      long left = Math.max(1, TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime()));
      all &= thread.join(java.time.Duration.ofMillis(left));
    }
    return all;
  }

  private void run(Room room, SplittableRandom random) {
    Person owner = population.person(room.members().getFirst());
    Person guest = population.person(room.members().getLast());
    while (!ending) {
      beIn(room, guest, random);
      door.change(room.number(), owner, guest, false);
      beOut(room, guest, random);
      door.change(room.number(), owner, guest, true);
    }
  }

  private void beIn(Room room, Person guest, SplittableRandom random) {
    long until = System.nanoTime() + random.nextLong(2_000, 6_000) * 1_000_000;
    while (!ending && System.nanoTime() < until) {
      anyDevice(guest, random).say(room.number());
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
  }

  private void beOut(Room room, Person guest, SplittableRandom random) {
    long pause = random.nextLong(50, 1_500) * 1_000_000;
    for (int i = 0; i < PROBES; i++) {
      Device device = anyDevice(guest, random);
      device.say(room.number());
      device.ask(room.number());
      device.watch(room.number());
      web.read(guest, room.number(), 0);
      LockSupport.parkNanos(pause);
    }
  }

  private Device anyDevice(Person guest, SplittableRandom random) {
    List<Device> own = devices.getOrDefault(guest.number(), List.of());
    return own.get(random.nextInt(own.size()));
  }
}
