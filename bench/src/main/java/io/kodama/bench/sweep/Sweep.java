package io.kodama.bench.sweep;

import io.kodama.bench.scenario.ProgressReporter;
import io.kodama.bench.scenario.ScenarioContext;
import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.scenario.ScenarioResult;
import io.kodama.bench.target.ServerUnderTest;
import io.kodama.bench.target.TempWorkspace;
import io.kodama.local.ServerProgram;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Times the selected operations on a small and a large dataset, each with its own embedded server.
 *
 * @param checkout the source tree, which has the programs for the TypeScript client and the browser
 * @param cache the directory that keeps loaded datasets between runs, or null
 */
public record Sweep(
    ServerProgram program,
    Path checkout,
    Map<String, String> settings,
    Pattern selection,
    int samples,
    @Nullable Path cache,
    ProgressReporter progress) {

  public static final int SMALL_MESSAGES = 10_000;

  private static final String PASSWORD = "sweep the whole floor";
  private static final Duration INDEX_POLL_INTERVAL = Duration.ofMillis(200);

  /** One client signs in for many users, and creates their rooms. */
  private static final Map<String, String> LIMITS =
      Map.of(
          "limits.logins-per-minute", "1000000",
          "limits.logins-burst", "1000000",
          "limits.rooms-per-day", "1000000",
          "model.daily-limit", "1000000");

  /** Measures only the small dataset if {@code messages} is no larger. */
  public ScenarioResult run(int messages) throws IOException, InterruptedException, SQLException {
    List<Script> scripts = Script.all().stream().filter(each -> each.matches(selection)).toList();
    if (scripts.isEmpty()) {
      throw new ScenarioException("No operation matches " + selection + ". Change --only.");
    }
    Timings small = measure(SMALL_MESSAGES, scripts);
    Timings large = messages > SMALL_MESSAGES ? measure(messages, scripts) : small;
    return new SweepReport(small, large, Math.max(messages, SMALL_MESSAGES)).result();
  }

  private Timings measure(int messages, List<Script> scripts)
      throws IOException, InterruptedException, SQLException {
    try (TempWorkspace workspace = TempWorkspace.open()) {
      Path data = workspace.folder().resolve("data");
      Path kept = cache == null ? null : cache.resolve(String.valueOf(messages));
      if (kept != null && Files.exists(kept)) {
        copy(kept, data);
      } else {
        load(workspace, messages);
        if (kept != null) {
          copy(data, kept);
        }
      }
      ExternalServices services = workspace.register(new ExternalServices());
      ServerUnderTest server = start(workspace, services.settings());
      Map<Interface, Driver> drivers = new EnumMap<>(Interface.class);
      for (Interface each : Interface.values()) {
        drivers.put(each, workspace.register(driver(each, server.apiUri(), data)));
      }
      ScriptRunner runner =
          new ScriptRunner(
              drivers,
              new Targets(server.database().orElseThrow())::next,
              services::trigger,
              Map.of("key", server.apiKey(), "password", PASSWORD, "services", services.url()));
      runner.setUp("setup");
      awaitSearchIndex(server);
      Timings timings = new Timings();
      // The browser comes last, because an open web app makes requests of its own.
      for (boolean inBrowser : List.of(false, true)) {
        runner.measure(
            scripts.stream().filter(each -> each.uses(Interface.WEB_APP) == inBrowser).toList(),
            samples,
            timings,
            line -> progress.report("%,d messages: %s".formatted(messages, line)));
      }
      return timings;
    }
  }

  private Driver driver(Interface through, URI server, Path data) {
    Path programs = checkout.resolve("web/e2e/measurements/sweep");
    return switch (through) {
      case HTTP, SLACK, MCP -> new HttpDriver(server);
      case WEBSOCKET -> new WebSocketDriver(server);
      case JAVA -> new JavaClientDriver(server);
      case TYPESCRIPT -> new NodeDriver(programs.resolve("client.ts"), server);
      case WEB_APP -> new NodeDriver(programs.resolve("web-app.ts"), server);
      case CLI -> new CliDriver(program, data);
    };
  }

  /** Leaves a stopped server's data directory in the workspace, with a complete search index. */
  private void load(TempWorkspace workspace, int messages)
      throws IOException, InterruptedException, SQLException {
    try (ServerUnderTest server = start(workspace, Map.of())) {
      server.api().as("").register("admin", PASSWORD, null);
      progress.report("writing %,d messages".formatted(messages));
      Dataset.load(server.database().orElseThrow(), messages);
      server.restart();
      awaitSearchIndex(server);
    }
  }

  private ServerUnderTest start(TempWorkspace workspace, Map<String, String> extra) {
    progress.report("starting the server");
    Map<String, String> all = new HashMap<>(LIMITS);
    all.putAll(extra);
    all.putAll(settings);
    ServerUnderTest server =
        workspace.register(ServerUnderTest.embedded(workspace.folder(), program, all));
    server.start();
    return server;
  }

  private void awaitSearchIndex(ServerUnderTest server) throws IOException, InterruptedException {
    progress.report("waiting for the search index");
    String token = server.api().login("user1", PASSWORD).accessToken();
    Step search = Step.parse("me GET /search?q=the");
    try (HttpDriver http = new HttpDriver(server.apiUri())) {
      while (http.call(token, search).body().path("incomplete").asBoolean()) {
        ScenarioContext.pause(INDEX_POLL_INTERVAL);
      }
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.toAbsolutePath().resolve("..").normalize());
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
