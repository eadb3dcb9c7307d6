package io.kodama.verify.workload;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.MessagePage;
import io.kodama.client.http.ProblemException;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageRow;
import io.kodama.verify.workload.Population.Room;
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
public final class HttpWorkload {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
  private static final int MAX_IN_FLIGHT = 32;

  /** One in this many iterations sends a message. */
  private static final int SEND_ONE_IN = 3;

  private final RunContext world;
  private final Population population;
  private final KodamaApi api;
  private final SplittableRandom random;
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final Thread thread = Thread.ofVirtual().name("web").unstarted(this::run);
  private volatile boolean stopping;

  public HttpWorkload(
      RunContext world, Population population, KodamaApi api, SplittableRandom random) {
    this.world = world;
    this.population = population;
    this.api = api;
    this.random = random;
  }

  public void start() {
    thread.start();
  }

  /** Stops and waits until all in-flight messages are accepted. Returns false on timeout. */
  public boolean stop(long seconds) throws InterruptedException {
    stopping = true;
    thread.join();
    return inFlight.tryAcquire(MAX_IN_FLIGHT, seconds, TimeUnit.SECONDS);
  }

  private void run() {
    while (!stopping) {
      Room room = population.rooms().get(random.nextInt(population.rooms().size()));
      if (!room.guest()) {
        int member = room.members().get(random.nextInt(room.members().size()));
        if (random.nextInt(SEND_ONE_IN) == 0) {
          send(population.person(member), room.number());
        } else {
          read(population.person(member), room.number(), random.nextLong(0, 200));
        }
      }
      world.think(PAUSE_NANOS);
    }
  }

  /** Reads a page. Returns false if the request failed with a server or network error. */
  boolean read(SimulatedUser person, int room, long after) {
    long requestedAt = world.journal().now();
    try {
      MessagePage page = api.as(person.token()).messages(world.roomId(room), after, null, 50);
      List<MessageRow> rows = page.messages().stream().map(world::row).toList();
      world
          .journal()
          .write(
              at ->
                  new Event.Page(
                      at,
                      Event.HTTP,
                      person.number(),
                      room,
                      requestedAt,
                      after,
                      rows,
                      page.hasMore()));
      return true;
    } catch (ProblemException e) {
      recordRejection(person, room, requestedAt, e.status() + " " + e.code());
      return e.status() < 500;
    } catch (UncheckedIOException e) {
      recordRejection(person, room, requestedAt, "lost");
      return false;
    }
  }

  private void recordRejection(SimulatedUser person, int room, long requestedAt, String code) {
    world
        .journal()
        .write(
            at -> new Event.PageRejected(at, Event.HTTP, person.number(), room, requestedAt, code));
  }

  private void send(SimulatedUser person, int room) {
    if (inFlight.tryAcquire()) {
      long n = world.numbers().next(world.journal().now());
      Thread.ofVirtual()
          .name("send-" + n)
          .start(
              () -> {
                try {
                  while (!trySend(person, room, n)) {
                    LockSupport.parkNanos(RETRY_NANOS);
                  }
                } finally {
                  inFlight.release();
                }
              });
    }
  }

  private boolean trySend(SimulatedUser person, int room, long n) {
    String content = MessageNumbers.content(n);
    int sum = MessageNumbers.checksum("text", content);
    world.journal().write(at -> new Event.Send(at, Event.HTTP, person.number(), room, n, sum));
    try {
      api.as(person.token()).send(world.roomId(room), world.numbers().clientId(n), content);
      world.journal().write(at -> new Event.Ack(at, Event.HTTP, n));
      return true;
    } catch (ProblemException e) {
      world
          .journal()
          .write(at -> new Event.SendRejected(at, Event.HTTP, n, e.status() + " " + e.code()));
      return false;
    } catch (UncheckedIOException e) {
      world.journal().write(at -> new Event.SendRejected(at, Event.HTTP, n, "lost"));
      return false;
    }
  }
}
