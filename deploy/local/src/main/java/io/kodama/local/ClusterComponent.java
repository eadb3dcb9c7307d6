package io.kodama.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One process of a cluster. It runs in a separate session and outlives the JVM that started it
 * until it is stopped. Its directory identifies it to later callers.
 */
public abstract class ClusterComponent implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

  private final String name;
  private final String kind;
  private final Path folder;
  private final PidFile processFile;
  private @Nullable Process started;
  private boolean isStartDisabled;

  ClusterComponent(String name, String kind, Path folder) {
    this.name = name;
    this.kind = kind;
    this.folder = folder.toAbsolutePath();
    this.processFile = new PidFile(this.folder.resolve("process"));
  }

  /** Returns the command line. Called after the directory has been created. */
  abstract List<String> command() throws IOException;

  /** Returns environment variables that extend or override the inherited ones. */
  Map<String, String> environment() {
    return Map.of();
  }

  /** Returns the signal for a graceful shutdown. */
  String stopSignal() {
    return "TERM";
  }

  Duration stopTimeout() {
    return Duration.ofSeconds(20);
  }

  Duration startTimeout() {
    return Duration.ofSeconds(60);
  }

  /** Returns whether the service responds correctly. Must return quickly. */
  public abstract boolean isReady();

  /** Returns its URL, if it serves HTTP. */
  public Optional<String> url() {
    return Optional.empty();
  }

  public final String name() {
    return name;
  }

  public final String kind() {
    return kind;
  }

  public final Path folder() {
    return folder;
  }

  public final Path log() {
    return folder.resolve(name + ".log");
  }

  /** Returns the process ID, if it is running. */
  public final Optional<Long> pid() {
    return processFile.find().map(ProcessHandle::pid);
  }

  public final boolean isRunning() {
    return pid().isPresent();
  }

  /**
   * Returns the exit status, or empty if the process is running or was started by another object.
   */
  public final OptionalInt exitStatus() {
    Process process = started;
    if (process == null || (process.isAlive() && isRunning())) {
      return OptionalInt.empty();
    }
    // The JVM collects the status on another thread, shortly after the process has exited.
    return OptionalInt.of(process.onExit().join().exitValue());
  }

  /** Starts the process if needed and waits until it is ready. */
  public final void start() {
    launch();
    awaitReady();
  }

  /** Prevents any further start, so that the next stop is final. Waits for a start in progress. */
  public final synchronized void disableStart() {
    isStartDisabled = true;
  }

  /** Starts the process if needed, without waiting. */
  public final synchronized void launch() {
    if (isStartDisabled) {
      throw new LocalClusterException(name + " was shut down and cannot be started again");
    }
    if (isRunning()) {
      return;
    }
    try {
      Files.createDirectories(folder);
      List<String> command = new ArrayList<>(SystemPrograms.newSessionPrefix());
      command.addAll(command());
      ProcessBuilder builder =
          SystemPrograms.processBuilder(command.toArray(String[]::new))
              .directory(folder.toFile())
              .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
      builder.environment().putAll(new HashMap<>(environment()));
      Process process = builder.start();
      started = process;
      processFile.write(process.toHandle());
    } catch (IOException e) {
      throw new LocalClusterException("Failed to start " + name + ": " + e.getMessage(), e);
    }
  }

  /**
   * Waits until the process is ready. Fails if it exits, the timeout elapses or the thread is
   * interrupted.
   */
  public final void awaitReady() {
    long began = System.nanoTime();
    long deadline = began + startTimeout().toNanos();
    while (!isReady()) {
      if (Thread.currentThread().isInterrupted()) {
        throw new LocalClusterException("Interrupted while starting " + name);
      }
      if (!isRunning()) {
        throw new LocalClusterException(
            name + " exited during startup. Last lines of " + log() + ": " + tail(5));
      }
      if (System.nanoTime() > deadline) {
        throw new LocalClusterException(
            name + " is not ready after " + startTimeout() + "; see " + log());
      }
      // Each check takes CPU time from the starting process, so a slow start is checked less often.
      LockSupport.parkNanos(
          Math.clamp(
              (System.nanoTime() - began) / 10,
              POLL_INTERVAL.toNanos(),
              MAX_POLL_INTERVAL.toNanos()));
    }
  }

  /** Stops the process gracefully, and kills it after a timeout. */
  public void stop() {
    if (isRunning()) {
      signalAll("CONT");
      signal(stopSignal());
      if (!awaitExit(stopTimeout())) {
        kill();
      }
    }
  }

  /**
   * Kills the process and all its children, simulating a power failure. Returns when all have
   * exited and their ports are free.
   */
  public void kill() {
    Optional<Long> group = pid();
    // Suspend them first, so that they cannot start children that would escape.
    List<ProcessHandle> processes =
        signalAll("STOP").stream().flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
    signalAll("KILL");
    awaitExit(SystemPrograms.COMMAND_TIMEOUT);
    // PostgreSQL's children leave the process group, and it cannot restart while one holds shared
    // memory.
    long deadline = System.nanoTime() + KILL_TIMEOUT.toNanos();
    while (processes.stream().anyMatch(ProcessHandle::isAlive) && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    group.ifPresent(id -> awaitGroupExit(id, deadline));
  }

  private static void awaitGroupExit(long group, long deadline) {
    while (SystemPrograms.signal("0", List.of(-group)) && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Suspends the process and all its children until {@link #resume}. */
  public final void pause() {
    signalAll("STOP");
  }

  public final void resume() {
    signalAll("CONT");
  }

  /** Returns the last lines of its log. */
  public final String tail(int lines) {
    try {
      List<String> all = Files.exists(log()) ? Files.readAllLines(log()) : List.of();
      return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    stop();
  }

  /** Sends a signal to its process group. */
  final void signal(String signal) {
    pid().ifPresent(pid -> SystemPrograms.signal(signal, List.of(-pid)));
  }

  /**
   * Sends a signal to the process and all descendants, including those in other process groups, as
   * with PostgreSQL. The parent is signalled first, so that it starts no new children.
   *
   * @return the IDs of the signalled processes
   */
  private Set<Long> signalAll(String signal) {
    Set<Long> signalled = new HashSet<>();
    for (List<Long> next = processTree(signalled); !next.isEmpty(); next = processTree(signalled)) {
      signalled.addAll(next);
      if (signal.equals("KILL")) {
        // The children of a dead parent could not be found again.
        signal("KILL");
      }
      SystemPrograms.signal(signal, next);
    }
    return signalled;
  }

  /** Returns the process and its descendants, parents first, excluding the given IDs. */
  private List<Long> processTree(Set<Long> excluded) {
    return processFile.find().stream()
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .map(ProcessHandle::pid)
        .filter(pid -> !excluded.contains(pid))
        .toList();
  }

  private boolean awaitExit(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (isRunning() && System.nanoTime() < deadline) {
      reap();
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return !isRunning();
  }

  private void reap() {
    Process process = started;
    if (process != null) {
      try {
        process.waitFor(1, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns a local port that is currently free. */
  public static int freePort() {
    return SystemPrograms.freePort();
  }

  /** Returns whether a loopback port accepts connections. */
  static boolean isListening(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Sends a request to a loopback port and returns the start of the response, or an empty string on
   * failure.
   */
  static String exchange(int port, byte[] request, int maxBytes) {
    return exchange(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), request, maxBytes);
  }

  static String exchange(InetSocketAddress address, byte[] request, int maxBytes) {
    return exchange(address, request, maxBytes, Duration.ofSeconds(2));
  }

  static String exchange(
      InetSocketAddress address, byte[] request, int maxBytes, Duration timeout) {
    try (Socket socket = new Socket()) {
      socket.connect(address, (int) timeout.toMillis() / 4);
      socket.setSoTimeout((int) timeout.toMillis());
      socket.getOutputStream().write(request);
      byte[] response = socket.getInputStream().readNBytes(maxBytes);
      return new String(response, java.nio.charset.StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
