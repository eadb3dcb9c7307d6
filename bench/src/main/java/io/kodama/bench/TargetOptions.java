package io.kodama.bench;

import io.kodama.bench.scenario.Scenario;
import io.kodama.bench.target.ServerUnderTest;
import io.kodama.local.MessageStoreType;
import io.kodama.local.ServerProgram;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Options that select the server under test: a single process or cluster started by the tool, or an
 * existing server at a URL.
 */
final class TargetOptions {

  private static final int DEFAULT_GATEWAYS = 2;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  @Option(names = "--embedded", description = "Start an embedded server (default).")
  private boolean embedded;

  @Option(names = "--cluster", description = "Start a local cluster.")
  private boolean cluster;

  @Option(names = "--nginx", description = "With --cluster: connect through Nginx.")
  private boolean nginx;

  @Option(
      names = "--gateways",
      description = "With --cluster: number of gateways, 1 to 20. Default: 2.")
  private @Nullable Integer gateways;

  @Option(
      names = "--store",
      paramLabel = "postgres|cassandra",
      description = "With --cluster: the message store. Default: postgres.")
  private @Nullable MessageStoreType store;

  @Option(names = "--url", description = "Benchmark the running server at http://HOST:PORT.")
  private @Nullable URI url;

  @Option(
      names = "--api-key",
      defaultValue = "${env:KODAMA_API_KEY}",
      description = "With --url: the API key. Default: KODAMA_API_KEY.")
  private @Nullable String apiKey;

  @Option(
      names = "--server-jar",
      defaultValue = "${sys:kodama.server.jar:-server/target/kodama.jar}",
      description = "Server JAR to start. Default: ${DEFAULT-VALUE}.")
  private Path jar = Path.of("server/target/kodama.jar");

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set a setting of the started server. Can be repeated.")
  private Map<String, String> settings = new TreeMap<>();

  /**
   * Returns the selected server, not yet started.
   *
   * @param folder the data directory for processes that the tool starts
   */
  ServerUnderTest target(Path folder, Scenario scenario) {
    URI address = url;
    if ((embedded ? 1 : 0) + (cluster ? 1 : 0) + (address == null ? 0 : 1) > 1) {
      throw usageError("--embedded, --cluster and --url are mutually exclusive.");
    }
    if (address != null) {
      String key = apiKey;
      if (key == null || key.isEmpty()) {
        throw usageError(
            "--url requires --api-key. Create a key with: ./kodama apikey create bench");
      }
      if (!settings.isEmpty()) {
        throw usageError("--set requires --embedded or --cluster.");
      }
      return ServerUnderTest.at(address, key);
    }
    ServerProgram program = scenario.program(jar, folder);
    if (!cluster) {
      if (nginx || gateways != null || store != null) {
        throw usageError("--nginx, --gateways and --store require --cluster.");
      }
      return ServerUnderTest.embedded(folder, program, settings);
    }
    Integer requestedGateways = gateways;
    return ServerUnderTest.cluster(
        folder,
        program,
        requestedGateways == null ? DEFAULT_GATEWAYS : requestedGateways,
        Objects.requireNonNullElse(store, MessageStoreType.POSTGRES),
        nginx,
        settings);
  }

  private ParameterException usageError(String message) {
    return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
  }
}
