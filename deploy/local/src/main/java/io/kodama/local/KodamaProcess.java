package io.kodama.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A server process with one role or all roles. Space-separated JVM flags from {@code
 * KODAMA_JAVA_OPTS} are appended to the defaults, as with {@code ./kodama run}.
 */
public final class KodamaProcess extends ClusterComponent {

  private volatile ServerProgram program;
  private final int port;
  private final List<String> heap;
  private final List<String> arguments;
  private final Map<String, String> environment;

  /**
   * @param kind the role: gateway, api, worker, or embedded for all roles
   * @param arguments the arguments of {@code run}, except host and port
   */
  public KodamaProcess(
      String name,
      String kind,
      Path folder,
      ServerProgram program,
      int port,
      String maxHeap,
      List<String> arguments) {
    this(name, kind, folder, program, port, maxHeap, arguments, Map.of());
  }

  /** Creates a process with additional environment variables. */
  KodamaProcess(
      String name,
      String kind,
      Path folder,
      ServerProgram program,
      int port,
      String maxHeap,
      List<String> arguments,
      Map<String, String> environment) {
    super(name, kind, folder);
    this.program = program;
    this.port = port;
    this.heap = heapFlags(kind, maxHeap);
    this.arguments = List.copyOf(arguments);
    this.environment = Map.copyOf(environment);
  }

  /** Returns a single-process server on a free port, with its data in the given directory. */
  public static KodamaProcess embedded(
      Path folder, ServerProgram program, Map<String, String> settings) {
    return embedded(folder, program, settings, "768m");
  }

  /** Returns a single-process server with a maximum heap such as {@code 300m}. */
  public static KodamaProcess embedded(
      Path folder, ServerProgram program, Map<String, String> settings, String maxHeap) {
    String data = "--data.dir=" + folder.toAbsolutePath().resolve("data");
    Map<String, String> environment =
        settings.entrySet().stream()
            .collect(
                Collectors.toMap(entry -> toVariableName(entry.getKey()), Map.Entry::getValue));
    return new KodamaProcess(
        "kodama",
        "embedded",
        folder,
        program,
        SystemPrograms.freePort(),
        maxHeap,
        List.of(data),
        environment);
  }

  /**
   * Returns the heap flags. An embedded server gets the collector that the packages would select.
   * The processes of a cluster compete for cores, so they use the serial collector, which has no
   * background threads.
   */
  private static List<String> heapFlags(String kind, String max) {
    return kind.equals("embedded")
        ? List.of("-Xmx" + max)
        : List.of("-Xmx" + max, "-XX:+UseSerialGC");
  }

  /**
   * Returns the environment variable of a setting. Settings may be secrets, which must not appear
   * on a command line.
   */
  public static String toVariableName(String key) {
    return "KODAMA_" + key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
  }

  public ServerProgram program() {
    return program;
  }

  public int port() {
    return port;
  }

  /** Stops the process gracefully, and starts another program with the same configuration. */
  public void upgrade(ServerProgram replacement) {
    stop();
    program = replacement;
    start();
  }

  /** Runs another server command to completion. */
  static void run(ServerProgram program, Duration timeout, String... arguments) {
    List<String> command = javaCommand(program, arguments[0], List.of());
    command.addAll(List.of(arguments));
    SystemPrograms.output(timeout, Map.of(), command.toArray(String[]::new));
  }

  /**
   * Returns the command line up to the server's arguments, with the JVM flags that its class
   * archive requires.
   */
  public static List<String> javaCommand(
      ServerProgram program, String serverCommand, List<String> flags) {
    List<String> overrides = new ArrayList<>(flags);
    overrides.addAll(words(System.getenv().getOrDefault("KODAMA_JAVA_OPTS", "")));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(launcherFlags(serverCommand, overrides));
    command.addAll(overrides);
    command.addAll(program.javaArguments());
    return command;
  }

  /** Returns the JVM flags that the launchers would use on this machine. */
  private static List<String> launcherFlags(String serverCommand, List<String> overrides) {
    String script;
    try {
      script = new String(SystemPrograms.readResource("image/jvm-options"), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", script, "jvm-options", serverCommand));
    command.addAll(overrides);
    return words(
        SystemPrograms.output(Duration.ofMinutes(1), Map.of(), command.toArray(String[]::new)));
  }

  @Override
  List<String> command() {
    List<String> command = javaCommand(program, "run", heap);
    command.addAll(List.of("run", "--http.host=127.0.0.1", "--http.port=" + port));
    command.addAll(arguments);
    return command;
  }

  private static List<String> words(String text) {
    return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
  }

  @Override
  Map<String, String> environment() {
    return environment;
  }

  /** A dozen processes that start on two busy cores take over a minute each. */
  @Override
  Duration startTimeout() {
    return Duration.ofMinutes(3);
  }

  @Override
  Duration stopTimeout() {
    return Duration.ofSeconds(40);
  }

  @Override
  public boolean isReady() {
    String request = "GET /health/ready HTTP/1.0\r\nHost: localhost\r\n\r\n";
    return exchange(port, request.getBytes(StandardCharsets.US_ASCII), 15)
        .matches("(?s)HTTP/1\\.[01] 200.*");
  }

  @Override
  public Optional<String> url() {
    return Optional.of("http://127.0.0.1:" + port);
  }
}
