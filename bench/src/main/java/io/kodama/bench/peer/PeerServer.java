package io.kodama.bench.peer;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.bench.scenario.ScenarioException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A running server, as the servers file describes it.
 *
 * @param secret the credential with which the product's driver creates users
 * @param pidFiles files whose first line is the ID of a process that counts, with its descendants
 * @param restart a command that restarts the server on its data, and exits when it responds
 */
public record PeerServer(
    @JsonProperty(required = true) Product product,
    @JsonProperty(required = true) String version,
    @JsonProperty(required = true) URI url,
    @Nullable String secret,
    @JsonProperty(required = true) List<String> pidFiles,
    @Nullable List<String> restart) {

  /** Reads a JSON array of servers. */
  public static List<PeerServer> read(Path file) {
    try {
      return List.of(
          JsonMapper.builder()
              .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
              .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
              .build()
              .readValue(file.toFile(), PeerServer[].class));
    } catch (IOException e) {
      throw new ScenarioException("Failed to read " + file + ": " + e.getMessage());
    }
  }

  String title() {
    return product.title + " " + version;
  }

  /** Returns the driver as the interface that a row of this product needs. */
  <T extends Driver> T driver(Class<T> type) {
    return type.cast(product.driver(url, Objects.requireNonNullElse(secret, "")));
  }

  /** Returns the current processes. The files are read again, because a restart changes them. */
  List<ProcessHandle> processes() {
    return pidFiles.stream().map(PeerServer::process).toList();
  }

  private static ProcessHandle process(String pidFile) {
    try {
      return ProcessHandle.of(
              Long.parseLong(Files.readAllLines(Path.of(pidFile)).getFirst().strip()))
          .orElseThrow();
    } catch (IOException | RuntimeException _) {
      throw new ScenarioException(
          pidFile + " does not name a running process. Start the server first.");
    }
  }

  void restartAndWait() throws IOException {
    if (restart == null) {
      throw new ScenarioException(
          "The memory row needs a restart command. Add one to the servers file.");
    }
    Process command =
        new ProcessBuilder(restart)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (command.onExit().join().exitValue() != 0) {
      throw new ScenarioException("The restart command failed: " + String.join(" ", restart));
    }
  }
}
