package io.kodama.bench.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Passes steps to a Node.js program, which times them itself. It starts with the first step. */
final class NodeDriver implements Driver {

  private final ProcessBuilder command;
  private @Nullable Process process;

  NodeDriver(Path program, URI server) {
    command =
        new ProcessBuilder("node", program.toString(), server.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
  }

  @Override
  public Reply call(String token, Step step) throws IOException {
    if (process == null) {
      process = command.start();
    }
    BufferedWriter requests = process.outputWriter(StandardCharsets.UTF_8);
    BufferedReader replies = process.inputReader(StandardCharsets.UTF_8);
    requests.write(
        JSON.writeValueAsString(
            Map.of("operation", step.operation(), "argument", step.argument(), "token", token)));
    requests.newLine();
    requests.flush();
    String line =
        CompletableFuture.supplyAsync(() -> replies.lines().findFirst())
            .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .join()
            .orElseThrow(() -> new IOException(command.command() + " exited"));
    JsonNode reply = JSON.readTree(line);
    if (reply.has("error")) {
      throw new IOException(reply.path("error").asText());
    }
    return new Reply(Math.round(reply.path("ms").asDouble() * 1e6), reply);
  }

  @Override
  public void close() {
    if (process != null) {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
    }
  }
}
