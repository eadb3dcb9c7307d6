package io.kodama.verify.people;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.MessagePage;
import io.kodama.client.http.ProblemException;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.Row;
import io.kodama.verify.people.Population.Room;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A workload on the HTTP API. Users read pages of random rooms and sometimes send a message,
 * retrying until it is accepted. One virtual thread picks the actions, and each in-flight message
 * has its own thread.
 */
public final class Web {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
  private static final int MOST_SENDING = 32;

  /** One in this many iterations sends a message. */
  private static final int SENDS = 3;

  private final World world;
  private final Population population;
  private final KodamaApi api;
  private final SplittableRandom random;
  private final Semaphore sending = new Semaphore(MOST_SENDING);
  private final Thread thread = Thread.ofVirtual().name("web").unstarted(this::run);
  private volatile boolean ending;

  public Web(World world, Population population, KodamaApi api, SplittableRandom random) {
    this.world = world;
    this.population = population;
    this.api = api;
    this.random = random;
  }

  public void start() {
    thread.start();
  }

  /** Stops and waits until all in-flight messages are accepted. Returns false on timeout. */
  public boolean end(long seconds) throws InterruptedException {
    ending = true;
    thread.join();
    return sending.tryAcquire(MOST_SENDING, seconds, TimeUnit.SECONDS);
  }

  private void run() {
    while (!ending) {
      Room room = population.rooms().get(random.nextInt(population.rooms().size()));
      if (!room.guest()) {
        int member = room.members().get(random.nextInt(room.members().size()));
        if (random.nextInt(SENDS) == 0) {
          send(population.person(member), room.number());
        } else {
          read(population.person(member), room.number(), random.nextLong(0, 200));
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Reads a page. Returns false if the request failed with a server or network error. */
  boolean read(Person person, int room, long after) {
    long asked = world.journal().now();
    try {
      MessagePage page = api.as(person.token()).messages(world.roomId(room), after, null, 50);
      List<Row> rows = page.messages().stream().map(world::row).toList();
      world
          .journal()
          .write(
              at ->
                  new Event.Page(
                      at, Event.HTTP, person.number(), room, asked, after, rows, page.hasMore()));
      return true;
    } catch (ProblemException e) {
      refused(person, room, asked, e.status() + " " + e.code());
      return e.status() < 500;
    } catch (UncheckedIOException e) {
      refused(person, room, asked, "lost");
      return false;
    }
  }

  private void refused(Person person, int room, long asked, String code) {
    world
        .journal()
        .write(at -> new Event.PageRefused(at, Event.HTTP, person.number(), room, asked, code));
  }

  private void send(Person person, int room) {
    if (sending.tryAcquire()) {
      long n = world.numbers().next(world.journal().now());
      Thread.ofVirtual()
          .name("send-" + n)
          .start(
              () -> {
                try {
                  while (!accepted(person, room, n)) {
                    LockSupport.parkNanos(RETRY_NANOS);
                  }
                } finally {
                  sending.release();
                }
              });
    }
  }

  private boolean accepted(Person person, int room, long n) {
    String content = Numbers.content(n);
    int sum = Numbers.sum("text", content);
    world.journal().write(at -> new Event.Send(at, Event.HTTP, person.number(), room, n, sum));
    try {
      api.as(person.token()).send(world.roomId(room), world.numbers().clientId(n), content);
      world.journal().write(at -> new Event.Ack(at, Event.HTTP, n));
      return true;
    } catch (ProblemException e) {
      world
          .journal()
          .write(at -> new Event.Refused(at, Event.HTTP, n, e.status() + " " + e.code()));
      return false;
    } catch (UncheckedIOException e) {
      world.journal().write(at -> new Event.Refused(at, Event.HTTP, n, "lost"));
      return false;
    }
  }
}
