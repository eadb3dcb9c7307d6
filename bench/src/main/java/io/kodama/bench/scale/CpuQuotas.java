package io.kodama.bench.scale;

import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.target.ProcessCpu;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits the CPU time of JVMs with cgroup v1 or v2. Each JVM gets a child of this process's group.
 * Its compiler threads stay outside, and garbage collection counts. Thread-safe.
 */
final class CpuQuotas implements AutoCloseable {

  /** With the default of 100 ms, the wait for the next period would dominate the latency. */
  private static final long PERIOD_MICROS = 20_000;

  private static final long KERNEL_MIN_QUOTA_MICROS = 1_000;

  /** A thread that starts while the others are moved is found by the next pass. */
  private static final int MOVE_PASSES = 3;

  private final Path parent;
  private final boolean unified;
  private final List<Path> groups = new ArrayList<>();
  private boolean enabledController;
  private long periodMicros = PERIOD_MICROS;

  private CpuQuotas(Path parent, boolean unified) {
    this.parent = parent;
    this.unified = unified;
  }

  /**
   * Finds this process's group in the hierarchy with the CPU controller.
   *
   * @param self the directory {@code /proc/self}
   */
  static CpuQuotas locate(Path self) {
    try {
      List<String[]> memberships = fields(self.resolve("cgroup"), ":", 3);
      boolean unified = memberships.stream().noneMatch(line -> hasCpu(line[1]));
      Path own =
          Path.of(
              memberships.stream()
                  .filter(line -> unified ? line[1].isEmpty() : hasCpu(line[1]))
                  .findFirst()
                  .orElseThrow(() -> new IOException("no cgroup"))[2]);
      for (String[] mount : fields(self.resolve("mountinfo"), " ", -1)) {
        String type = mount[mount.length - 3];
        boolean matches =
            unified
                ? type.equals("cgroup2")
                : type.equals("cgroup") && hasCpu(mount[mount.length - 1]);
        if (matches && own.startsWith(mount[3])) {
          return new CpuQuotas(
              Path.of(mount[4]).resolve(Path.of(mount[3]).relativize(own)), unified);
        }
      }
      throw new IOException("the CPU controller is not mounted");
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private static List<String[]> fields(Path file, String separator, int limit) throws IOException {
    return Files.readAllLines(file).stream().map(line -> line.split(separator, limit)).toList();
  }

  private static boolean hasCpu(String controllers) {
    return List.of(controllers.split("[,\\s]")).contains("cpu");
  }

  private static ScenarioException unavailable(IOException cause) {
    return new ScenarioException(
        "Cannot set a CPU quota ("
            + cause
            + "). It needs Linux and a writable cgroup. Run the command as root or under"
            + " 'systemd-run --user --scope -p Delegate=yes', or omit 'quota' from --parts.");
  }

  /** Fails if this process cannot set quotas. */
  synchronized void checkPermission() {
    try {
      create(0.1);
    } catch (IOException e) {
      throw unavailable(e);
    } finally {
      close();
    }
  }

  /** Limits a child process until {@link #close}. */
  synchronized void limit(long pid, double cores) {
    try {
      Path group = create(cores);
      for (int pass = 0; pass < MOVE_PASSES; pass++) {
        move(ProcessCpu.threadsWithoutJit(pid), group);
      }
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private Path create(double cores) throws IOException {
    periodMicros = Math.max(PERIOD_MICROS, (long) Math.ceil(KERNEL_MIN_QUOTA_MICROS / cores));
    long quotaMicros = Math.round(cores * periodMicros);
    Path group =
        Files.createDirectory(
            parent.resolve("kodama-bench-" + ProcessHandle.current().pid() + "-" + groups.size()));
    groups.add(group);
    if (unified) {
      // Only a threaded group can hold a part of a process, below a group that has processes.
      Files.writeString(group.resolve("cgroup.type"), "threaded");
      if (!hasCpu(Files.readString(controllers()))) {
        Files.writeString(controllers(), "+cpu");
        enabledController = true;
      }
      Files.writeString(group.resolve("cpu.max"), quotaMicros + " " + periodMicros);
    } else {
      Files.writeString(group.resolve("cpu.cfs_period_us"), String.valueOf(periodMicros));
      Files.writeString(group.resolve("cpu.cfs_quota_us"), String.valueOf(quotaMicros));
    }
    return group;
  }

  private Path controllers() {
    return parent.resolve("cgroup.subtree_control");
  }

  private Path threadsOf(Path group) {
    return group.resolve(unified ? "cgroup.threads" : "tasks");
  }

  private void move(List<String> threads, Path group) throws IOException {
    for (String thread : threads) {
      try {
        Files.writeString(threadsOf(group), thread);
      } catch (IOException e) {
        if (Files.exists(Path.of("/proc", thread))) {
          throw e;
        }
      }
    }
  }

  /**
   * Returns the total length of the periods in which the most throttled JVM exhausted its quota.
   */
  synchronized Duration throttled() {
    long most = 0;
    try {
      for (Path group : groups) {
        for (String[] line : fields(group.resolve("cpu.stat"), " ", 2)) {
          if (line[0].equals("nr_throttled")) {
            most = Math.max(most, Long.parseLong(line[1]));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Duration.of(most * periodMicros, ChronoUnit.MICROS);
  }

  /** Lifts all limits and removes their groups. New limits can be set afterwards. */
  @Override
  public synchronized void close() {
    try {
      while (!groups.isEmpty()) {
        Path group = groups.getLast();
        for (int pass = 0; pass < MOVE_PASSES; pass++) {
          move(Files.readAllLines(threadsOf(group)), parent);
        }
        Files.delete(group);
        groups.removeLast();
      }
      if (enabledController) {
        enabledController = false;
        Files.writeString(controllers(), "-cpu");
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to remove the cgroups " + groups, e);
    }
  }
}
