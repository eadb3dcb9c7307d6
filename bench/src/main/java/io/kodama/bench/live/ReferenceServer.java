package io.kodama.bench.live;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A publish/subscribe server that is started locally for comparison with Kodama. */
public enum ReferenceServer {
  NATS("NATS", "nats-server", false),
  MOSQUITTO("Mosquitto", "mosquitto", false),
  BARE("baseline server", "", false);

  /** A JVM can take many seconds to start on a busy machine. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

  private final String title;
  private final String program;
  private final boolean usesTextFrames;

  ReferenceServer(String title, String program, boolean usesTextFrames) {
    this.title = title;
    this.program = program;
    this.usesTextFrames = usesTextFrames;
  }

  public String title() {
    return title;
  }

  public boolean usesTextFrames() {
    return usesTextFrames;
  }

  /** Returns whether the server is installed. */
  public boolean isInstalled() {
    return this == BARE || findExecutable().isPresent();
  }

  private Optional<Path> findExecutable() {
    return Stream.of("/usr/sbin", "/usr/bin", "/usr/local/bin")
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** A running server and its address. */
  public record Running(Process process, URI server) implements AutoCloseable {

    @Override
    public void close() {
      process.destroy();
      process.onExit().orTimeout(5, TimeUnit.SECONDS).exceptionally(late -> process).join();
      process.destroyForcibly();
    }
  }

  /**
   * Starts the server with its default settings, except for the connection limit.
   *
   * @param folder the directory for its configuration and log
   * @param topology the topology of the clients that will connect
   */
  public Running start(Path folder, LiveClientGroups.Topology topology) throws IOException {
    int port = freePort();
    Process process =
        new ProcessBuilder(command(folder, port, topology))
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(name().toLowerCase(Locale.ROOT) + ".log").toFile())
            .start();
    Running running = new Running(process, URI.create("ws://127.0.0.1:" + port));
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (process.isAlive() && System.nanoTime() - deadline < 0) {
      try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
        return running;
      } catch (IOException e) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
      }
    }
    running.close();
    throw new IOException(title + " did not start; see its log in " + folder);
  }

  private List<String> command(Path folder, int port, LiveClientGroups.Topology topology)
      throws IOException {
    Path config = folder.resolve(name().toLowerCase(Locale.ROOT) + ".conf");
    return switch (this) {
      case NATS -> {
        Files.writeString(
            config,
            """
            listen: 127.0.0.1:%d
            max_connections: 200000
            websocket { listen: "127.0.0.1:%d", no_tls: true }
            """
                .formatted(freePort(), port));
        yield List.of(findExecutable().orElseThrow().toString(), "-c", config.toString());
      }
      case MOSQUITTO -> {
        Files.writeString(
            config,
            """
            listener %d 127.0.0.1
            listener %d lo
            protocol websockets
            allow_anonymous true
            """
                .formatted(freePort(), port));
        yield List.of(findExecutable().orElseThrow().toString(), "-c", config.toString());
      }
      case BARE ->
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx1g",
              "--enable-native-access=ALL-UNNAMED",
              "--sun-misc-unsafe-memory-access=allow",
              "-cp",
              System.getProperty("java.class.path"),
              BaselineServer.class.getName(),
              String.valueOf(port),
              String.valueOf(topology.clients()),
              String.valueOf(topology.watchers()));
    };
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
