package io.kodama.bench.scenario;

import io.kodama.bench.load.Population;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.target.MachineInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** A user group that spans several processes and runs each operation on all of them in parallel. */
final class MultiProcessUserGroup implements UserGroup {

  /** File descriptors reserved for jars, logs and service sockets. */
  private static final int RESERVED_FILES = 1000;

  private static final int MAX_CONNECTIONS_PER_PROCESS = 19_000;

  private final List<UserGroup> groups;

  private MultiProcessUserGroup(List<UserGroup> groups) {
    this.groups = groups;
  }

  /** Returns the maximum number of connections per client or server process on this machine. */
  static int maxConnectionsPerProcess() {
    return Math.min(
        MAX_CONNECTIONS_PER_PROCESS, Math.max(1, MachineInfo.maxOpenFiles() - RESERVED_FILES));
  }

  /**
   * Creates a group with as many processes as the open file limit or the options require. Uses this
   * process if one is enough.
   */
  static UserGroup of(ScenarioContext run, int users) {
    int needed = (users + maxConnectionsPerProcess() - 1) / maxConnectionsPerProcess();
    int processes = Math.max(needed, run.options().processes().orElse(1));
    if (processes == 1) {
      return new LocalUserGroup(run, users);
    }
    List<UserGroup> groups = new ArrayList<>();
    MultiProcessUserGroup all = new MultiProcessUserGroup(groups);
    int address = ScenarioContext.FIRST_ADDRESS;
    int rest = users;
    try {
      for (int left = processes; left > 0; left--) {
        int share = rest / left;
        rest -= share;
        groups.add(
            ChildProcessUserGroup.start(
                new UserGroupConfig(
                    run.target().apiUri(),
                    run.target().gateways(),
                    run.target().apiKey(),
                    share,
                    run.options().contentChars(),
                    run.options().threads(),
                    address)));
        address += Population.addressCount(share);
      }
      return all;
    } catch (RuntimeException e) {
      all.close();
      throw e;
    }
  }

  private <T> List<T> invokeAll(Function<UserGroup, T> call) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<T>> calls =
          groups.stream().map(group -> threads.submit(() -> call.apply(group))).toList();
      List<T> results = new ArrayList<>();
      for (Future<T> one : calls) {
        results.add(one.get());
      }
      return results;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioException("interrupted");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException known
          ? known
          : new IllegalStateException(e.getCause());
    }
  }

  @Override
  public void populate() {
    invokeAll(
        group -> {
          group.populate();
          return group;
        });
  }

  @Override
  public int connect(IntConsumer connected) {
    AtomicIntegerArray finished = new AtomicIntegerArray(groups.size());
    return sum(
        invokeAll(
            group -> {
              int number = groups.indexOf(group);
              return group.connect(
                  now -> {
                    finished.set(number, now);
                    connected.accept(IntStream.range(0, groups.size()).map(finished::get).sum());
                  });
            }));
  }

  @Override
  public int onlineCount() {
    return sum(invokeAll(UserGroup::onlineCount));
  }

  private static int sum(List<Integer> numbers) {
    return numbers.stream().mapToInt(Integer::intValue).sum();
  }

  @Override
  public BroadcastResult broadcast() {
    List<BroadcastResult> results = invokeAll(UserGroup::broadcast);
    Histogram deliveries = results.getFirst().deliveries();
    results.subList(1, results.size()).forEach(one -> deliveries.add(one.deliveries()));
    return new BroadcastResult(results.stream().allMatch(BroadcastResult::settled), deliveries);
  }

  @Override
  public Reconciliation reconcile() {
    return invokeAll(UserGroup::reconcile).stream().reduce(Reconciliation::merge).orElseThrow();
  }

  @Override
  public List<Long> pids() {
    return groups.stream().flatMap(group -> group.pids().stream()).toList();
  }

  @Override
  public void close() {
    groups.forEach(UserGroup::close);
  }
}
