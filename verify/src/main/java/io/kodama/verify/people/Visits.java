package io.kodama.verify.people;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Repeatedly removes one user from a room and adds them back. Runs on a dedicated virtual thread.
 */
final class Visits {

  private final Door door;
  private final int room;
  private final Person owner;
  private final Person guest;
  private final SplittableRandom random;
  private final Thread thread;
  private volatile boolean ending;

  /**
   * @param guest must initially be a member
   */
  Visits(Door door, int room, Person owner, Person guest, SplittableRandom random) {
    this.door = door;
    this.room = room;
    this.owner = owner;
    this.guest = guest;
    this.random = random;
    this.thread = Thread.ofVirtual().name("visits-" + room).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Stops and waits until the guest is a member again. Returns false on timeout. */
  boolean end(long millis) throws InterruptedException {
    ending = true;
    return thread.join(Duration.ofMillis(millis));
  }

  private void run() {
    while (!ending) {
      LockSupport.parkNanos(random.nextLong(2_000_000_000L, 6_000_000_000L));
      door.change(room, owner, guest, false);
      LockSupport.parkNanos(random.nextLong(1_000_000_000L, 4_000_000_000L));
      door.change(room, owner, guest, true);
    }
  }
}
