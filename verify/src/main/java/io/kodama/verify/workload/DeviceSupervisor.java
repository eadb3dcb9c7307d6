package io.kodama.verify.workload;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.MessagePage;
import io.kodama.client.http.ProblemException;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.EventLog;
import io.kodama.verify.history.History;
import io.kodama.verify.history.MessageRow;
import io.kodama.verify.workload.Population.Room;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Keeps devices connected during faults, and waits for the system to settle afterwards. */
public final class DeviceSupervisor {

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** A history that has not grown for this long is considered complete. */
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(6);

  private static final int PAGE_SIZE = 200;
  private static final long TIMEOUT_CHECK_INTERVAL_MILLIS = 1_000;
  private static final long FAILBACK_INTERVAL_MILLIS = 5_000;

  private final RunContext world;
  private final Population population;
  private final KodamaApi api;
  private final List<SimulatedDevice> devices;

  public DeviceSupervisor(
      RunContext world, Population population, KodamaApi api, List<SimulatedDevice> devices) {
    this.world = world;
    this.population = population;
    this.api = api;
    this.devices = List.copyOf(devices);
  }

  /**
   * Starts background tasks that close unresponsive connections and move devices back to their
   * preferred endpoint once it is ready.
   */
  public static void supervise(RunContext world, List<SimulatedDevice> devices) {
    List<SimulatedDevice> all = List.copyOf(devices);
    world.scheduleRepeating(
        TIMEOUT_CHECK_INTERVAL_MILLIS, () -> all.forEach(SimulatedDevice::checkTimeouts));
    Thread.ofVirtual()
        .name("homesick")
        .start(
            () -> {
              while (!world.isClosed()) {
                all.stream()
                    .filter(device -> !device.usesPreferredEndpoint())
                    .forEach(DeviceSupervisor::failBackIfReady);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(FAILBACK_INTERVAL_MILLIS));
              }
            });
  }

  private static void failBackIfReady(SimulatedDevice device) {
    if (KodamaApi.at(device.preferredEndpoint().uri()).ready()) {
      device.returnToPreferredEndpoint();
    }
  }

  /** Waits until every message is acked or rejected. Returns false on timeout. */
  public boolean awaitAcks(Duration timeout) {
    return await(timeout, () -> devices.stream().allMatch(device -> device.unackedCount() == 0));
  }

  private static boolean await(Duration timeout, BooleanSupplier condition) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }

  /**
   * Waits until no more messages are added, then reads the full history of every room page by page.
   */
  public void readHistory(Path file, Duration timeout) {
    awaitQuiet(timeout);
    try (EventLog pages = EventLog.create(file)) {
      for (Room room : population.allRooms()) {
        SimulatedUser reader = population.person(room.members().getFirst());
        long after = 0;
        boolean more = true;
        while (more) {
          long from = after;
          MessagePage page = page(reader, room, from);
          List<MessageRow> rows = page.messages().stream().map(world::row).toList();
          pages.write(
              at ->
                  new Event.Page(
                      at,
                      Event.HTTP,
                      reader.number(),
                      room.number(),
                      at,
                      from,
                      rows,
                      page.hasMore()));
          more = page.hasMore() && !rows.isEmpty();
          after = rows.isEmpty() ? after : rows.getLast().seq();
        }
      }
    }
  }

  private void awaitQuiet(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    List<Long> last = List.of();
    long since = System.nanoTime();
    while (System.nanoTime() < deadline && System.nanoTime() - since < QUIET_PERIOD.toNanos()) {
      List<Long> now = new ArrayList<>();
      for (Room room : population.allRooms()) {
        List<io.kodama.client.frame.Message> newest =
            newest(population.person(room.members().getFirst()), room);
        now.add(newest.isEmpty() ? 0 : newest.getLast().seq());
      }
      if (!now.equals(last)) {
        last = now;
        since = System.nanoTime();
      }
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  private List<io.kodama.client.frame.Message> newest(SimulatedUser reader, Room room) {
    return withRetry(() -> api.as(reader.token()).messages(room.id(), null, null, 1)).messages();
  }

  private MessagePage page(SimulatedUser reader, Room room, long after) {
    return withRetry(() -> api.as(reader.token()).messages(room.id(), after, null, PAGE_SIZE));
  }

  private static MessagePage withRetry(java.util.function.Supplier<MessagePage> call) {
    RuntimeException failure = new IllegalStateException("not attempted");
    for (int i = 0; i < 60; i++) {
      try {
        return call.get();
      } catch (ProblemException | UncheckedIOException e) {
        failure = e;
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
    throw failure;
  }

  /** Waits until every device has all messages of its rooms. Returns false on timeout. */
  public boolean awaitCaughtUp(History history, Duration timeout) {
    return await(
        timeout,
        () ->
            population.allRooms().stream()
                .allMatch(
                    room ->
                        devices.stream()
                            .filter(device -> room.members().contains(device.person().number()))
                            .allMatch(
                                device ->
                                    device.isOnline()
                                        && device.hasMessagesUpTo(
                                            room.number(), history.lastSeq(room.number())))));
  }
}
