package io.kodama.verify.people;

import io.kodama.verify.history.Deed;
import io.kodama.verify.history.Event;
import io.kodama.verify.people.ChangeCalls.Answer;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Retries a user's operation until it gets a definitive response, and records the request and the
 * result. Thread-safe; blocking.
 */
final class Wishing {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final AtomicInteger WISHES = new AtomicInteger();

  /** One attempt of an operation that is safe to retry. */
  @FunctionalInterface
  interface Try {
    Answer say() throws IOException;
  }

  private final World world;
  private final Person person;

  Wishing(World world, Person person) {
    this.world = world;
    this.person = person;
  }

  /** Returns whether the operation succeeded. Also returns false if the run ends first. */
  boolean wish(long n, Deed deed, String what, Try once) {
    int number = WISHES.getAndIncrement();
    world.journal().write(at -> new Event.Wish(at, number, person.number(), n, deed, what));
    int tries = 0;
    while (!world.isClosed()) {
      tries++;
      try {
        Answer answer = once.say();
        if (!answer.passing()) {
          int all = tries;
          world
              .journal()
              .write(at -> new Event.Granted(at, number, answer.good(), all, answer.toString()));
          return answer.good();
        }
      } catch (IOException e) {
        // the outcome is unknown; retry
      }
      LockSupport.parkNanos(RETRY_NANOS);
    }
    return false;
  }
}
