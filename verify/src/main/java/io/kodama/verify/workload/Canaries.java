package io.kodama.verify.workload;

import io.kodama.verify.history.MessageRow;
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

  private static final long SEND_INTERVAL_MILLIS = 100;
  private static final long POLL_NANOS = 20_000_000;

  private final RunContext world;
  private final int room;
  private final List<SimulatedDevice> devices = new ArrayList<>();
  private final List<SimulatedUser> users;
  private final HttpWorkload web;

  private volatile boolean stopped;
  private final List<RecoveryProbe> probes = new CopyOnWriteArrayList<>();

  /**
   * Tracks whether every canary has received a new message from every canary since a point in time.
   */
  private final class RecoveryProbe {
    final long since = world.journal().now();
    final boolean[][] arrived = new boolean[users.size()][users.size()];

    synchronized void onReceived(int sender, int receiver) {
      arrived[sender][receiver] = true;
    }

    synchronized boolean isComplete() {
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
   * @param users one user per entry
   */
  public Canaries(
      RunContext world,
      int room,
      List<SimulatedUser> users,
      List<ServerEndpoint> entries,
      HttpWorkload web) {
    this.world = world;
    this.room = room;
    this.users = List.copyOf(users);
    this.web = web;
    for (int i = 0; i < users.size(); i++) {
      int receiver = i;
      devices.add(
          new SimulatedDevice(
              world,
              users.get(i),
              "canary",
              Population.rotated(entries, i),
              (messageRoom, row) -> onReceived(messageRoom, row, receiver)));
    }
  }

  public List<SimulatedDevice> devices() {
    return devices;
  }

  public void start() {
    devices.forEach(SimulatedDevice::start);
    world.scheduleRepeating(
        SEND_INTERVAL_MILLIS * world.intensity().thinkTimeFactor,
        () -> {
          if (!stopped) {
            devices.forEach(device -> device.sendMessage(room));
          }
        });
  }

  /** Stops sending new messages. */
  public void stop() {
    stopped = true;
  }

  private void onReceived(int messageRoom, MessageRow row, int receiver) {
    if (messageRoom != room || probes.isEmpty() || row.n() < 0) {
      return;
    }
    long at = world.numbers().createdAt(row.n());
    int sender = row.user() - users.getFirst().number();
    if (sender < 0 || sender >= users.size()) {
      return;
    }
    for (RecoveryProbe probe : probes) {
      if (at >= probe.since) {
        probe.onReceived(sender, receiver);
      }
    }
  }

  /**
   * Waits until a message sent from now on by each canary has reached every canary, and the API
   * responds again.
   *
   * @return the time that this took, or empty if it exceeded {@code timeout}
   */
  public Optional<RecoveryTime> awaitRecovery(Duration timeout) {
    long start = System.nanoTime();
    RecoveryProbe probe = new RecoveryProbe();
    probes.add(probe);
    AtomicBoolean waiting = new AtomicBoolean(true);
    CompletableFuture<Duration> api = new CompletableFuture<>();
    Thread.ofVirtual()
        .name("canary-api")
        .start(
            () -> {
              while (waiting.get()) {
                if (web.read(users.getFirst(), room, 0)) {
                  api.complete(since(start));
                  return;
                }
                LockSupport.parkNanos(POLL_NANOS);
              }
            });
    try {
      Duration messages = null;
      while (since(start).compareTo(timeout) < 0) {
        if (messages == null && probe.isComplete()) {
          messages = since(start);
        }
        if (messages != null && api.isDone()) {
          return Optional.of(new RecoveryTime(messages, api.join()));
        }
        LockSupport.parkNanos(POLL_NANOS);
      }
      return Optional.empty();
    } finally {
      waiting.set(false);
      probes.remove(probe);
    }
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }
}
