package io.kodama.verify.workload;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.Role;
import io.kodama.verify.history.Event;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Removes users from rooms, adds them back, and records both. Thread-safe; blocking. */
final class MembershipChanger {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final AtomicInteger CALLS = new AtomicInteger();

  private final RunContext world;
  private final KodamaApi api;

  MembershipChanger(RunContext world, KodamaApi api) {
    this.world = world;
    this.api = api;
  }

  /** Retries until the change is confirmed. */
  void change(int room, SimulatedUser owner, SimulatedUser guest, boolean add) {
    while (!tryChange(room, owner, guest, add)) {
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  private boolean tryChange(int room, SimulatedUser owner, SimulatedUser guest, boolean add) {
    int number = CALLS.getAndIncrement();
    world.journal().write(at -> new Event.MembershipRequest(at, number, add, room, guest.number()));
    String outcome;
    boolean done;
    try {
      KodamaApi asOwner = api.as(owner.token());
      if (add) {
        asOwner.putMember(world.roomId(room), guest.userId(), Role.MEMBER);
      } else {
        asOwner.removeMember(world.roomId(room), guest.userId());
      }
      outcome = "done";
      done = true;
    } catch (ProblemException e) {
      outcome = e.status() + " " + e.code();
      // An earlier attempt whose response was lost may have succeeded.
      done = !add && e.status() == 404;
    } catch (UncheckedIOException e) {
      outcome = "lost";
      done = false;
    }
    String finalOutcome = outcome;
    boolean certain = done;
    world.journal().write(at -> new Event.MembershipResult(at, number, certain, finalOutcome));
    return done;
  }
}
