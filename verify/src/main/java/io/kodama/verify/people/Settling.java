package io.kodama.verify.people;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.MessagePage;
import io.kodama.client.http.ProblemException;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import io.kodama.verify.history.Journal;
import io.kodama.verify.history.Row;
import io.kodama.verify.people.Population.Room;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Keeps devices connected during faults, and waits for the system to settle afterwards. */
public final class Settling {

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** A history that has not grown for this long is considered complete. */
  private static final Duration QUIET = Duration.ofSeconds(6);

  private static final int PAGE = 200;
  private static final long PATIENCE_MILLIS = 1_000;
  private static final long HOMESICK_MILLIS = 5_000;

  private final World world;
  private final Population population;
  private final KodamaApi api;
  private final List<Device> devices;

  public Settling(World world, Population population, KodamaApi api, List<Device> devices) {
    this.world = world;
    this.population = population;
    this.api = api;
    this.devices = List.copyOf(devices);
  }

  /**
   * Starts background tasks that close unresponsive connections and move devices back to their
   * preferred endpoint once it is ready.
   */
  public static void keepGoing(World world, List<Device> devices) {
    List<Device> all = List.copyOf(devices);
    world.every(PATIENCE_MILLIS, () -> all.forEach(Device::checkPatience));
    Thread.ofVirtual()
        .name("homesick")
        .start(
            () -> {
              while (!world.isClosed()) {
                all.stream().filter(device -> !device.atHome()).forEach(Settling::goHome);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(HOMESICK_MILLIS));
              }
            });
  }

  private static void goHome(Device device) {
    if (KodamaApi.at(device.home().uri()).ready()) {
      device.goHome();
    }
  }

  /** Waits until every message is acked or rejected. Returns false on timeout. */
  public boolean acked(Duration atMost) {
    return await(atMost, () -> devices.stream().allMatch(device -> device.unacked() == 0));
  }

  private static boolean await(Duration atMost, BooleanSupplier condition) {
    long until = System.nanoTime() + atMost.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > until) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }

  /**
   * Waits until no more messages are added, then reads the full history of every room page by page.
   */
  public void readHistory(Path file, Duration atMost) {
    awaitQuiet(atMost);
    try (Journal pages = Journal.create(file)) {
      for (Room room : population.all()) {
        Person reader = population.person(room.members().getFirst());
        long after = 0;
        boolean more = true;
        while (more) {
          long from = after;
          MessagePage page = page(reader, room, from);
          List<Row> rows = page.messages().stream().map(world::row).toList();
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

  private void awaitQuiet(Duration atMost) {
    long until = System.nanoTime() + atMost.toNanos();
    List<Long> last = List.of();
    long since = System.nanoTime();
    while (System.nanoTime() < until && System.nanoTime() - since < QUIET.toNanos()) {
      List<Long> now = new ArrayList<>();
      for (Room room : population.all()) {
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

  private List<io.kodama.client.frame.Message> newest(Person reader, Room room) {
    return persistently(() -> api.as(reader.token()).messages(room.id(), null, null, 1)).messages();
  }

  private MessagePage page(Person reader, Room room, long after) {
    return persistently(() -> api.as(reader.token()).messages(room.id(), after, null, PAGE));
  }

  private static MessagePage persistently(java.util.function.Supplier<MessagePage> call) {
    RuntimeException failure = new IllegalStateException("never tried");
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
  public boolean complete(History history, Duration atMost) {
    return await(
        atMost,
        () ->
            population.all().stream()
                .allMatch(
                    room ->
                        devices.stream()
                            .filter(device -> room.members().contains(device.person().number()))
                            .allMatch(
                                device ->
                                    device.online()
                                        && device.has(
                                            room.number(), history.lastSeq(room.number())))));
  }
}
