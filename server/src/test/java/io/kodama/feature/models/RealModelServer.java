package io.kodama.feature.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.models.StubModelServer.Response;
import io.kodama.local.ClusterComponent;
import io.kodama.testing.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Ollama, llama.cpp or whisper.cpp on loopback, with a small trained model and one inference
 * thread. Each server keeps its files in a given empty directory.
 */
final class RealModelServer implements AutoCloseable {
  static final String MODEL = "smollm2";

  /** The context of the language model in tokens. It is the minimum of {@code model.context}. */
  static final int CONTEXT = 1024;

  private final int port = ClusterComponent.freePort();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process process;

  private RealModelServer(Path folder, String healthPath, IntFunction<ProcessBuilder> command)
      throws IOException {
    Path log = folder.resolve("log");
    process =
        command
            .apply(port)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    closeOnFailure(
        () -> {
          await()
              .ignoreExceptions()
              .until(() -> !process.isAlive() || get(healthPath).status() == 200);
          assertThat(process.isAlive()).as(() -> contentOf(log.toFile())).isTrue();
        });
  }

  /** Starts Ollama without its cloud features, and lets it convert the language model to GGUF. */
  static RealModelServer ollama(Path folder) throws IOException {
    Path weights = locate(Program.WEIGHTS).resolve("HuggingFaceTB/SmolLM2-135M-Instruct");
    String definition =
        """
        FROM "%s"
        TEMPLATE \"""{{ range .Messages }}<|im_start|>{{ .Role }}
        {{ .Content }}<|im_end|>
        {{ end }}<|im_start|>assistant
        \"""
        PARAMETER stop <|im_end|>
        PARAMETER num_thread 1
        """
            .formatted(weights);
    Path modelfile = Files.writeString(folder.resolve("Modelfile"), definition);
    var server = new RealModelServer(folder, "/", port -> ollamaCommand(folder, port, "serve"));
    server.closeOnFailure(
        () ->
            run(
                ollamaCommand(
                    folder, server.port, "create", MODEL, "--quantize=q8_0", "-f=" + modelfile)));
    return server;
  }

  private static ProcessBuilder ollamaCommand(Path folder, int port, String... arguments) {
    ProcessBuilder builder = new ProcessBuilder(locate(Program.OLLAMA).toString());
    builder.command().addAll(List.of(arguments));
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> name.startsWith("OLLAMA_"));
    environment.put("HOME", folder.toString());
    environment.put("OLLAMA_HOST", "127.0.0.1:" + port);
    environment.put("OLLAMA_NO_CLOUD", "1");
    environment.put("OLLAMA_CONTEXT_LENGTH", String.valueOf(CONTEXT));
    environment.put("OLLAMA_KEEP_ALIVE", "-1");
    return builder;
  }

  /** Starts llama.cpp with the model that a running Ollama has converted. */
  static RealModelServer llama(Path folder, RealModelServer ollama) throws IOException {
    String shown = ollama.post("/api/show", "{\"model\":\"" + MODEL + "\"}").body();
    String modelfile = ModelHttpClient.parseObject(shown).orElseThrow().path("modelfile").asText();
    String gguf = modelfile.replaceFirst("(?s).*\nFROM ([^\n]*).*", "$1");
    String options =
        "--offline --parallel 1 --ctx-size %d --chat-template chatml --alias %s"
            .formatted(CONTEXT, MODEL);
    return new RealModelServer(
        folder, "/health", port -> command(Program.LLAMA, gguf, port, options));
  }

  /** Starts whisper.cpp for English. To save time, its window is 8 seconds instead of 30. */
  static RealModelServer whisper(Path folder) throws IOException {
    Path converter = folder.resolve("convert_whisper.py");
    try (InputStream source = RealModelServer.class.getResourceAsStream("convert_whisper.py")) {
      Files.copy(source, converter);
    }
    Path weights = locate(Program.WEIGHTS).resolve("openai/whisper-tiny");
    String model = folder.resolve("whisper.bin").toString();
    run(new ProcessBuilder("python3", converter.toString(), weights.toString(), model));
    String options =
        "--audio-ctx 400 --no-flash-attn --no-fallback"
            + " --convert --inference-path /v1/audio/transcriptions";
    return new RealModelServer(
        folder, "/health", port -> command(Program.WHISPER, model, port, options));
  }

  private static ProcessBuilder command(Program server, String model, int port, String options) {
    ProcessBuilder builder = new ProcessBuilder(locate(server).toString(), "--model", model);
    builder
        .command()
        .addAll(List.of("--host", "127.0.0.1", "--port", String.valueOf(port), "--threads", "1"));
    builder.command().addAll(List.of(options.split(" ")));
    return builder;
  }

  String url() {
    return uri("/v1").toString();
  }

  Response get(String path) {
    return send(HttpRequest.newBuilder(uri(path)));
  }

  Response post(String path, String json) {
    return send(
        HttpRequest.newBuilder(uri(path))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json)));
  }

  private Response send(HttpRequest.Builder request) {
    var response = http.sendAsync(request.build(), BodyHandlers.ofString()).join();
    return new Response(response.statusCode(), response.body());
  }

  /** Runs a command, which must succeed, and returns its standard output and error. */
  static String run(ProcessBuilder command) {
    try {
      Process started = command.redirectErrorStream(true).start();
      String output = new String(started.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(started.onExit().join().exitValue())
          .as("%s: %s", command.command(), output)
          .isZero();
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path locate(Program program) {
    return Path.of(
        run(new ProcessBuilder("../scripts/programs", "path", program.toString())).strip());
  }

  private URI uri(String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  private void closeOnFailure(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  /** Also ends the child process in which Ollama runs the model. */
  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
    http.shutdownNow();
  }
}
