package io.kodama.app.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.load.RedisMeter.Work;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the work of Redis for each action of a population, and calculates its load. The method and
 * the results are in docs/internals/sizing.md.
 */
@Requires(Program.REDIS)
class RedisLoadIT {

  private static final int USERS_PER_GATEWAY = 50_000;
  private static final double INSTRUCTIONS_PER_SECOND = 3e9;
  private static final double SECONDS_PER_SOCKET_CALL = 2e-6;
  private static final double SECONDS_PER_BYTE = 0.5e-9;

  /** Every timer runs a whole number of times in it. */
  private static final Duration WINDOW = Duration.ofSeconds(10);

  private static final Path REPORT = Path.of("target", "redis-load.md");

  /** The rates are per second, for a million users. */
  private enum Action {
    POST("Posts, with their receipts", 3_240, 648, SimulatedCluster::post),
    DEVICE_RECEIPTS(
        "Storing a user's receipts by device", 3_800, 200, SimulatedCluster::storeDeviceReceipts),
    SIGNAL("Read markers and typing", 30_800, 6_160, SimulatedCluster::signal),
    STATE("Drafts, mentions and thread replies", 2_700, 34, SimulatedCluster::changeState),
    REACTION("Reactions", 420, 48, SimulatedCluster::react),
    RECONNECT("Reconnects", 450, 20, SimulatedCluster::reconnect),
    RENEWAL("Renewing the registrations of rooms", 2_500, 500, SimulatedCluster::renewRooms),
    PRESENCE("Presence changes", 280, 56, SimulatedCluster::changePresence),
    MEMBERSHIP("Membership changes", 35, 10, SimulatedCluster::changeMemberships);

    final String label;
    final int rate;
    final int sample;

    @SuppressWarnings("ImmutableEnumChecker") // a method reference
    final ObjIntConsumer<SimulatedCluster> run;

    Action(String label, int rate, int sample, ObjIntConsumer<SimulatedCluster> run) {
      this.label = label;
      this.rate = rate;
      this.sample = sample;
      this.run = run;
    }
  }

  /** The work of each action, and of one second without any. */
  private record Counts(int gateways, Work idle, Map<Action, Work> actions) {

    /** One gateway is a spare. */
    int users() {
      return (gateways - 1) * USERS_PER_GATEWAY;
    }

    Work perSecond(Action action) {
      return actions.get(action).times(action.rate * (users() / 1e6));
    }

    Work perSecond() {
      return actions.keySet().stream().map(this::perSecond).reduce(idle, Work::plus);
    }

    Work perPost() {
      return perSecond(Action.POST)
          .plus(perSecond(Action.DEVICE_RECEIPTS))
          .times(1e6 / users() / Action.POST.rate);
    }
  }

  @TempDir private Path folder;

  @Test
  @Tag("system")
  void shouldRunFewCommandsPerPost() {
    Counts counts = count(21, false);

    assertThat(counts.perPost().commands()).isBetween(1.0, 6.0);
    assertThat(counts.perSecond().commands()).isLessThan(70_000);
  }

  @Test
  @Tag("long")
  @Requires(Program.VALGRIND)
  void shouldServeAMillionUsersWithOneRedisCore() throws IOException {
    List<Counts> sizes =
        IntStream.of(5, 21, 42).mapToObj(gateways -> count(gateways, true)).toList();
    Files.writeString(REPORT, report(sizes));

    Counts million = sizes.get(1);
    assertThat(million.perPost().instructions()).isBetween(1.0, 200_000.0);
    assertThat(utilization(million.perSecond())).isLessThan(0.7);
  }

  private Counts count(int gateways, boolean countsInstructions) {
    try (RedisMeter redis =
            new RedisMeter(folder.resolve("redis-" + gateways), countsInstructions);
        SimulatedCluster cluster = new SimulatedCluster(redis.url(), gateways)) {
      Work idle = redis.measure(() -> cluster.idle(WINDOW));
      cluster.storeDeviceReceipts(
          Action.DEVICE_RECEIPTS.sample); // so that each has a value to merge
      cluster.idle(WINDOW);
      Map<Action, Work> actions = new EnumMap<>(Action.class);
      for (Action action : Action.values()) {
        Work work =
            redis.measure(
                () -> {
                  action.run.accept(cluster, action.sample);
                  cluster.idle(WINDOW);
                });
        actions.put(action, work.plus(idle.times(-1)).times(1.0 / action.sample));
      }
      return new Counts(gateways, idle.times(1.0 / WINDOW.toSeconds()), actions);
    }
  }

  private static double utilization(Work perSecond) {
    return perSecond.instructions() / INSTRUCTIONS_PER_SECOND
        + perSecond.socketCalls() * SECONDS_PER_SOCKET_CALL
        + perSecond.bytes() * SECONDS_PER_BYTE;
  }

  private static String report(List<Counts> sizes) {
    StringBuilder out = new StringBuilder();
    BiConsumer<String, ToDoubleFunction<Counts>> row =
        (label, value) ->
            out.append(
                sizes.stream()
                    .map(size -> value.applyAsDouble(size))
                    .map(
                        number ->
                            String.format(
                                Locale.ROOT,
                                number < 10 && number % 1 != 0 ? "%.1f" : "%,.0f",
                                number))
                    .collect(Collectors.joining(" | ", "| " + label + " | ", " |\n")));
    row.accept("Users online", Counts::users);
    out.append("|---|---:|---:|---:|\n");
    row.accept("Gateways", Counts::gateways);
    row.accept("Commands per post", size -> size.perPost().commands());
    row.accept("Instructions per post", size -> size.perPost().instructions());
    row.accept("Commands per second", size -> size.perSecond().commands());
    row.accept("Million instructions per second", size -> size.perSecond().instructions() / 1e6);
    row.accept("Socket reads and writes per second", size -> size.perSecond().socketCalls());
    row.accept("MB per second", size -> size.perSecond().bytes() / 1e6);
    row.accept("**Redis core in use, %**", size -> 100 * utilization(size.perSecond()));
    for (Action action : Action.values()) {
      row.accept(action.label + ", %", size -> 100 * utilization(size.perSecond(action)));
    }
    row.accept("Timers, %", size -> 100 * utilization(size.idle()));
    return out.toString();
  }
}
