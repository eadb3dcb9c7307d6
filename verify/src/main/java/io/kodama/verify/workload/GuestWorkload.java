package io.kodama.verify.workload;

import io.kodama.client.http.KodamaApi;
import io.kodama.verify.workload.Population.Room;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Repeatedly removes guests from their rooms and adds them back. A removed guest keeps trying to
 * send, read and subscribe, from its devices and over HTTP. Runs one virtual thread per room.
 */
public final class GuestWorkload {

  private static final int PROBES = 5;

  private final Population population;
  private final Map<Integer, List<SimulatedDevice>> devices;
  private final MembershipChanger memberships;
  private final HttpWorkload web;
  private final List<Thread> threads;
  private volatile boolean stopping;

  public GuestWorkload(
      RunContext world,
      Population population,
      Map<Integer, List<SimulatedDevice>> devices,
      KodamaApi api,
      HttpWorkload web,
      SplittableRandom random) {
    this.population = population;
    this.devices = devices;
    this.memberships = new MembershipChanger(world, api);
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
  public boolean stop(long seconds) throws InterruptedException {
    stopping = true;
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    boolean all = true;
    for (Thread thread : threads) {
      long left = Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
      all &= thread.join(java.time.Duration.ofMillis(left));
    }
    return all;
  }

  private void run(Room room, SplittableRandom random) {
    SimulatedUser owner = population.person(room.members().getFirst());
    SimulatedUser guest = population.person(room.members().getLast());
    while (!stopping) {
      actAsMember(room, guest, random);
      memberships.change(room.number(), owner, guest, false);
      probeAsNonMember(room, guest, random);
      memberships.change(room.number(), owner, guest, true);
    }
  }

  private void actAsMember(Room room, SimulatedUser guest, SplittableRandom random) {
    long deadline = System.nanoTime() + random.nextLong(2_000, 6_000) * 1_000_000;
    while (!stopping && System.nanoTime() < deadline) {
      anyDevice(guest, random).sendMessage(room.number());
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
  }

  private void probeAsNonMember(Room room, SimulatedUser guest, SplittableRandom random) {
    long pause = random.nextLong(50, 1_500) * 1_000_000;
    for (int i = 0; i < PROBES; i++) {
      SimulatedDevice device = anyDevice(guest, random);
      device.sendMessage(room.number());
      device.requestPage(room.number());
      device.watch(room.number());
      web.read(guest, room.number(), 0);
      LockSupport.parkNanos(pause);
    }
  }

  private SimulatedDevice anyDevice(SimulatedUser guest, SplittableRandom random) {
    List<SimulatedDevice> own = devices.getOrDefault(guest.number(), List.of());
    return own.get(random.nextInt(own.size()));
  }
}
