package io.kodama.bench.scenario;

import io.kodama.bench.load.LatencyRecorder;
import io.kodama.bench.load.LoadPacer;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.load.SimulatedUser;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A user group in this process. Each user is in one room of 100 members. */
public final class LocalUserGroup implements UserGroup {

  private static final int ROOM_SIZE = 100;

  private final ScenarioContext run;
  private final int users;

  /** Creates a group with exclusive use of the run. Closing the run disconnects the group. */
  public LocalUserGroup(ScenarioContext run, int users) {
    this.run = run;
    this.users = users;
  }

  @Override
  public void populate() {
    run.populate(users, rooms());
  }

  private List<int[]> rooms() {
    return IntStream.range(0, (users + ROOM_SIZE - 1) / ROOM_SIZE)
        .mapToObj(
            room ->
                IntStream.range(room * ROOM_SIZE, Math.min(users, (room + 1) * ROOM_SIZE))
                    .toArray())
        .toList();
  }

  @Override
  public int connect(IntConsumer connected) {
    AtomicInteger failed = new AtomicInteger();
    run.connectAll(failed, connected);
    return failed.get();
  }

  @Override
  public int onlineCount() {
    return (int) run.members().stream().filter(SimulatedUser::isOnline).count();
  }

  @Override
  public BroadcastResult broadcast() {
    LatencyRecorder latencies = run.ledger().newLatencyRecorder();
    List<SimulatedUser> senders =
        run.members().stream()
            .filter(SimulatedUser::isOnline)
            .collect(
                Collectors.toMap(
                    member -> member.rooms().getFirst(), member -> member, (a, b) -> a))
            .values()
            .stream()
            .toList();
    LoadPacer.burst(senders, senders.size()).join();
    return new BroadcastResult(run.awaitDrained(), latencies.deliveries());
  }

  @Override
  public Reconciliation reconcile() {
    return run.reconcile();
  }

  @Override
  public List<Long> pids() {
    return List.of();
  }

  @Override
  public void close() {
    run.members().forEach(SimulatedUser::disconnect);
  }
}
