package io.kodama.verify.people;

import io.kodama.verify.history.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * One device per route to the server, all in one room and sending continuously. They detect when
 * messages flow for all users again. Thread-safe.
 */
public final class Canaries {

  private static final long BEAT_MILLIS = 100;
  private static final long POLL_NANOS = 20_000_000;

  private final World world;
  private final int room;
  private final List<Device> devices = new ArrayList<>();
  private final List<Person> people;
  private final Web web;

  private volatile boolean silent;
  private final List<Flow> flows = new CopyOnWriteArrayList<>();

  /**
   * Tracks whether every canary has received a new message from every canary since a point in time.
   */
  private final class Flow {
    final long since = world.journal().now();
    final boolean[][] arrived = new boolean[people.size()][people.size()];

    synchronized void heard(int sender, int listener) {
      arrived[sender][listener] = true;
    }

    synchronized boolean everywhere() {
      for (boolean[] row : arrived) {
        for (boolean one : row) {
          if (!one) {
            return false;
          }
        }
      }
      return true;
    }
  }

  /**
   * @param people one user per entry
   */
  public Canaries(World world, int room, List<Person> people, List<Entry> entries, Web web) {
    this.world = world;
    this.room = room;
    this.people = List.copyOf(people);
    this.web = web;
    for (int i = 0; i < people.size(); i++) {
      int listener = i;
      devices.add(
          new Device(
              world,
              people.get(i),
              "canary",
              Population.rotated(entries, i),
              (where, row) -> heard(where, row, listener)));
    }
  }

  public List<Device> devices() {
    return devices;
  }

  public void start() {
    devices.forEach(Device::start);
    world.every(
        BEAT_MILLIS,
        () -> {
          if (!silent) {
            devices.forEach(device -> device.say(room));
          }
        });
  }

  /** Stops sending new messages. */
  public void end() {
    silent = true;
  }

  private void heard(int where, Row row, int listener) {
    if (where != room || flows.isEmpty() || row.n() < 0) {
      return;
    }
    long at = world.numbers().madeAt(row.n());
    int sender = row.user() - people.getFirst().number();
    if (sender < 0 || sender >= people.size()) {
      return;
    }
    for (Flow flow : flows) {
      if (at >= flow.since) {
        flow.heard(sender, listener);
      }
    }
  }

  /**
   * Waits until a message sent from now on by each canary has reached every canary, and the API
   * responds again.
   *
   * @return the time that this took, or empty if it exceeded {@code atMost}
   */
  public Optional<Recovery> awaitFlow(Duration atMost) {
    long start = System.nanoTime();
    Flow flow = new Flow();
    flows.add(flow);
    AtomicBoolean waiting = new AtomicBoolean(true);
    CompletableFuture<Duration> api = new CompletableFuture<>();
    Thread.ofVirtual()
        .name("canary-api")
        .start(
            () -> {
              while (waiting.get()) {
                if (web.read(people.getFirst(), room, 0)) {
                  api.complete(since(start));
                  return;
                }
                LockSupport.parkNanos(POLL_NANOS);
              }
            });
    try {
      Duration messages = null;
      while (since(start).compareTo(atMost) < 0) {
        if (messages == null && flow.everywhere()) {
          messages = since(start);
        }
        if (messages != null && api.isDone()) {
          return Optional.of(new Recovery(messages, api.join()));
        }
        LockSupport.parkNanos(POLL_NANOS);
      }
      return Optional.empty();
    } finally {
      waiting.set(false);
      flows.remove(flow);
    }
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }
}
