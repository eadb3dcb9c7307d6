package io.kodama.bench.scenario;

import io.kodama.bench.load.Population;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.target.Machine;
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
final class SharedCrowd implements Crowd {

  /** File descriptors reserved for jars, logs and service sockets. */
  private static final int OTHER_FILES = 1000;

  private static final int MOST = 19_000;

  private final List<Crowd> parts;

  private SharedCrowd(List<Crowd> parts) {
    this.parts = parts;
  }

  /** Returns the maximum number of connections per client or server process on this machine. */
  static int perProcess() {
    return Math.min(MOST, Math.max(1, Machine.openFiles() - OTHER_FILES));
  }

  /**
   * Creates a group with as many processes as the open file limit or the options require. Uses this
   * process if one is enough.
   */
  static Crowd of(Run run, int users) {
    int needed = (users + perProcess() - 1) / perProcess();
    int processes = Math.max(needed, run.options().processes().orElse(1));
    if (processes == 1) {
      return new LocalCrowd(run, users);
    }
    List<Crowd> parts = new ArrayList<>();
    SharedCrowd all = new SharedCrowd(parts);
    int address = Run.FIRST_ADDRESS;
    int rest = users;
    try {
      for (int left = processes; left > 0; left--) {
        int share = rest / left;
        rest -= share;
        parts.add(
            ProcessCrowd.start(
                new CrowdPlan(
                    run.target().apiUri(),
                    run.target().gateways(),
                    run.target().apiKey(),
                    share,
                    run.options().contentChars(),
                    run.options().threads(),
                    address)));
        address += Population.addresses(share);
      }
      return all;
    } catch (RuntimeException e) {
      all.close();
      throw e;
    }
  }

  private <T> List<T> all(Function<Crowd, T> call) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<T>> calls =
          parts.stream().map(part -> threads.submit(() -> call.apply(part))).toList();
      List<T> results = new ArrayList<>();
      for (Future<T> one : calls) {
        results.add(one.get());
      }
      return results;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioFailure("interrupted");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException known
          ? known
          : new IllegalStateException(e.getCause());
    }
  }

  @Override
  public void populate() {
    all(
        part -> {
          part.populate();
          return part;
        });
  }

  @Override
  public int connect(IntConsumer connected) {
    AtomicIntegerArray through = new AtomicIntegerArray(parts.size());
    return sum(
        all(
            part -> {
              int number = parts.indexOf(part);
              return part.connect(
                  now -> {
                    through.set(number, now);
                    connected.accept(IntStream.range(0, parts.size()).map(through::get).sum());
                  });
            }));
  }

  @Override
  public int online() {
    return sum(all(Crowd::online));
  }

  private static int sum(List<Integer> numbers) {
    return numbers.stream().mapToInt(Integer::intValue).sum();
  }

  @Override
  public Told tell() {
    List<Told> told = all(Crowd::tell);
    Histogram deliveries = told.getFirst().deliveries();
    told.subList(1, told.size()).forEach(one -> deliveries.add(one.deliveries()));
    return new Told(told.stream().allMatch(Told::settled), deliveries);
  }

  @Override
  public Reconciliation reconcile() {
    return all(Crowd::reconcile).stream().reduce(Reconciliation::plus).orElseThrow();
  }

  @Override
  public List<Long> pids() {
    return parts.stream().flatMap(part -> part.pids().stream()).toList();
  }

  @Override
  public void close() {
    parts.forEach(Crowd::close);
  }
}
