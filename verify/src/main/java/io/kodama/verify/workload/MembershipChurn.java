package io.kodama.verify.workload;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Repeatedly removes one user from a room and adds them back. Runs on a dedicated virtual thread.
 */
final class MembershipChurn {

  private final MembershipChanger memberships;
  private final int room;
  private final SimulatedUser owner;
  private final SimulatedUser guest;
  private final SplittableRandom random;
  private final Thread thread;
  private volatile boolean stopping;

  /**
   * @param guest must initially be a member
   */
  MembershipChurn(
      MembershipChanger memberships,
      int room,
      SimulatedUser owner,
      SimulatedUser guest,
      SplittableRandom random) {
    this.memberships = memberships;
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
  boolean stop(long millis) throws InterruptedException {
    stopping = true;
    LockSupport.unpark(thread);
    return thread.join(Duration.ofMillis(millis));
  }

  private void run() {
    while (!stopping) {
      LockSupport.parkNanos(random.nextLong(2_000_000_000L, 6_000_000_000L));
      memberships.change(room, owner, guest, false);
      LockSupport.parkNanos(random.nextLong(1_000_000_000L, 4_000_000_000L));
      memberships.change(room, owner, guest, true);
    }
  }
}
