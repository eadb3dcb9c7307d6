package io.kodama.bench.scenario;

import io.kodama.bench.load.Member;
import io.kodama.bench.load.Pacer;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.load.Tally;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A user group in this process. Each user is in one room of 100 members. */
public final class LocalCrowd implements Crowd {

  private static final int ROOM = 100;

  private final Run run;
  private final int users;

  /** Creates a group with exclusive use of the run. Closing the run disconnects the group. */
  public LocalCrowd(Run run, int users) {
    this.run = run;
    this.users = users;
  }

  @Override
  public void populate() {
    run.populate(users, rooms());
  }

  private List<int[]> rooms() {
    return IntStream.range(0, (users + ROOM - 1) / ROOM)
        .mapToObj(
            room -> IntStream.range(room * ROOM, Math.min(users, (room + 1) * ROOM)).toArray())
        .toList();
  }

  @Override
  public int connect(IntConsumer connected) {
    AtomicInteger failed = new AtomicInteger();
    run.connectAll(failed, connected);
    return failed.get();
  }

  @Override
  public int online() {
    return (int) run.members().stream().filter(Member::online).count();
  }

  @Override
  public Told tell() {
    Tally tally = run.ledger().newTally();
    List<Member> speakers =
        run.members().stream()
            .filter(Member::online)
            .collect(
                Collectors.toMap(
                    member -> member.rooms().getFirst(), member -> member, (a, b) -> a))
            .values()
            .stream()
            .toList();
    Pacer.atOnce(speakers, speakers.size()).join();
    return new Told(run.settle(), tally.deliveries());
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
    run.members().forEach(Member::leave);
  }
}
