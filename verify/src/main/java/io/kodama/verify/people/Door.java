package io.kodama.verify.people;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.Role;
import io.kodama.verify.history.Event;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Removes users from rooms, adds them back, and records both. Thread-safe; blocking. */
final class Door {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final AtomicInteger CALLS = new AtomicInteger();

  private final World world;
  private final KodamaApi api;

  Door(World world, KodamaApi api) {
    this.world = world;
    this.api = api;
  }

  /** Retries until the change is confirmed. */
  void change(int room, Person owner, Person guest, boolean add) {
    while (!changed(room, owner, guest, add)) {
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  private boolean changed(int room, Person owner, Person guest, boolean add) {
    int number = CALLS.getAndIncrement();
    world.journal().write(at -> new Event.Change(at, number, add, room, guest.number()));
    String answer;
    boolean done;
    try {
      KodamaApi asOwner = api.as(owner.token());
      if (add) {
        asOwner.putMember(world.roomId(room), guest.userId(), Role.MEMBER);
      } else {
        asOwner.removeMember(world.roomId(room), guest.userId());
      }
      answer = "done";
      done = true;
    } catch (ProblemException e) {
      answer = e.status() + " " + e.code();
      // An earlier attempt whose response was lost may have succeeded.
      done = !add && e.status() == 404;
    } catch (UncheckedIOException e) {
      answer = "lost";
      done = false;
    }
    String word = answer;
    boolean certain = done;
    world.journal().write(at -> new Event.Changed(at, number, certain, word));
    return done;
  }
}
