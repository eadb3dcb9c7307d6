package io.kodama.feature.models;

import static io.kodama.platform.outbound.ConnectionReport.WARNING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.models.ModelException.Reason;
import io.kodama.platform.outbound.ConnectionReport;
import io.kodama.platform.outbound.ConnectionReport.StepResult;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.runtime.RemoteText;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One run of "Test connection". It sends no content of users. Blocks. */
final class ModelCheck {
  /** The web app waits 30 seconds for a response. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(25);

  private static final int MAX_LISTED_NAMES = 20;
  private static final int MAX_PROBE_TOKENS = 32_768;
  private static final int ANSWER_TOKENS = 128;

  /** Does not mention JSON, so only a server that enforces the schema returns the right field. */
  private static final String INSTRUCTIONS = "Reply with a greeting.";

  private final ModelSettings settings;
  private final long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
  private final List<StepResult> steps = new ArrayList<>();

  ModelCheck(ModelSettings settings) {
    this.settings = settings;
  }

  ConnectionReport run() {
    Optional<ModelEndpoint> speech = settings.speech();
    boolean isSpeechOnly = speech.isPresent() && settings.chat().isEmpty();
    Optional<ModelEndpoint> chat = settings.chatEndpoint().filter(_ -> !isSpeechOnly);
    boolean ok =
        chat.map(this::checkChat).orElse(true)
            && (speech.isPresent()
                ? checkSpeech(speech.get())
                : chat.isPresent() || fail("speech", "Enter the name of the speech model."))
            && chat.map(this::checkContext).orElse(true);
    return new ConnectionReport(ok, List.copyOf(steps));
  }

  private boolean checkChat(ModelEndpoint endpoint) {
    List<String> names = List.of();
    try {
      names = get(endpoint.request("/models")).path("data").findValuesAsText("id");
    } catch (ModelException e) {
      // Other failures are left to the call below, because the list is optional.
      if (e.reason() == Reason.UNREACHABLE || e.reason() == Reason.TIMED_OUT) {
        return fail("connect", describe(e));
      }
    }
    pass("connect", endpoint.url().toString());
    String offer =
        names.isEmpty()
            ? ""
            : " The endpoint offers: "
                + quote(String.join(", ", names.stream().limit(MAX_LISTED_NAMES).toList()));
    if (endpoint.name().isEmpty()) {
      return fail("model", "Enter the name of the model." + offer);
    }
    boolean isUnlisted =
        !names.isEmpty()
            && !names.contains(endpoint.name())
            && !names.contains(endpoint.name() + ":latest");
    boolean followsSchema;
    try {
      followsSchema = complete(endpoint, "Hello").path("kodama_check").asText().equals("passed");
    } catch (ModelException e) {
      if (e.status() == 401 || e.status() == 403) {
        return fail("credentials", describe(e));
      }
      if (e.reason() == Reason.TIMED_OUT) {
        return fail("model", "The model did not respond in time. If it is loading, test again.");
      }
      if (e.reason() != Reason.BAD_ANSWER && e.reason() != Reason.TOO_LONG && !namesSchema(e)) {
        return fail("model", describe(e) + (isUnlisted ? offer : ""));
      }
      followsSchema = false;
    }
    pass("credentials", endpoint.key().isEmpty() ? "No API key is needed." : "");
    pass(
        "model",
        isUnlisted
            ? WARNING + "The endpoint answered, but does not list this name." + offer
            : endpoint.name());
    return followsSchema
        ? pass("schema", "")
        : fail(
            "schema",
            "The answer does not follow the JSON schema. Use a server and a model that support response_format with json_schema.");
  }

  private static boolean namesSchema(ModelException failure) {
    return failure.remoteError().contains("response_format")
        || failure.remoteError().contains("json_schema");
  }

  private boolean checkSpeech(ModelEndpoint endpoint) {
    byte[] audio = silence();
    try (ModelHttpClient http = newClient()) {
      new SpeechClient(http, endpoint)
          .transcribe("test.wav", "audio/wav", audio.length, () -> new ByteArrayInputStream(audio));
      return pass("speech", endpoint.toString());
    } catch (ModelException e) {
      return fail("speech", endpoint.url() + "/audio/transcriptions: " + describe(e));
    }
  }

  /** Returns a WAV file with one second of 16-bit mono audio. */
  private static byte[] silence() {
    int rate = 16_000;
    int bytes = 2 * rate;
    ByteBuffer wav = ByteBuffer.allocate(44 + bytes).order(ByteOrder.LITTLE_ENDIAN);
    wav.put("RIFF".getBytes(StandardCharsets.US_ASCII)).putInt(36 + bytes);
    wav.put("WAVEfmt ".getBytes(StandardCharsets.US_ASCII)).putInt(16);
    wav.putShort((short) 1).putShort((short) 1).putInt(rate).putInt(bytes);
    wav.putShort((short) 2).putShort((short) 16);
    return wav.put("data".getBytes(StandardCharsets.US_ASCII)).putInt(bytes).array();
  }

  private boolean checkContext(ModelEndpoint endpoint) {
    int configured = settings.context();
    String remedy =
        " Lower model.context, or raise the server's limit: OLLAMA_CONTEXT_LENGTH for Ollama, --ctx-size for llama.cpp, --max-model-len for vLLM.";
    int reported = reportedContext(endpoint);
    if (reported > 0) {
      String result = "The server accepts " + reported + " tokens.";
      return reported >= configured ? pass("context", result) : fail("context", result + remedy);
    }
    int tokens = Math.min(configured, MAX_PROBE_TOKENS) * 3 / 4 - ANSWER_TOKENS;
    try {
      complete(endpoint, " a".repeat(tokens));
      return pass("context", "The server accepted a sample of about " + tokens + " tokens.");
    } catch (ModelException e) {
      return e.reason() == Reason.TOO_LONG
          ? fail("context", "The server does not accept " + configured + " tokens." + remedy)
          : pass("context", WARNING + "The context size could not be checked. " + describe(e));
    }
  }

  /** Returns the context size that vLLM, llama.cpp or Ollama reports, or 0. */
  private int reportedContext(ModelEndpoint endpoint) {
    ModelEndpoint root = endpoint.root();
    return Stream.<Supplier<JsonNode>>of(
            () ->
                endpoint
                    .entryIn(find(endpoint, "/models").path("data"), "id")
                    .path("max_model_len"),
            () -> find(root, "/props").at("/default_generation_settings/n_ctx"),
            () ->
                endpoint
                    .entryIn(find(root, "/api/ps").path("models"), "name")
                    .path("context_length"))
        .mapToInt(source -> source.get().asInt())
        .filter(tokens -> tokens > 0)
        .findFirst()
        .orElse(0);
  }

  private JsonNode find(ModelEndpoint endpoint, String path) {
    try {
      return get(endpoint.request(path));
    } catch (ModelException e) {
      return MissingNode.getInstance();
    }
  }

  private JsonNode get(HttpRequest.Builder request) {
    try (ModelHttpClient http = newClient()) {
      return http.send(request);
    }
  }

  private JsonNode complete(ModelEndpoint endpoint, String input) {
    ObjectNode schema = Json.JSON.createObjectNode().put("type", "object");
    schema.putArray("required").add("kodama_check");
    ObjectNode field = schema.putObject("properties").putObject("kodama_check");
    field.put("type", "string").putArray("enum").add("passed");
    try (ModelHttpClient http = newClient()) {
      return new ChatClient(http, endpoint, settings.context())
          .complete(INSTRUCTIONS, input, schema, ANSWER_TOKENS);
    }
  }

  private ModelHttpClient newClient() {
    return new ModelHttpClient(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())));
  }

  /** Adds the endpoint's own message, except about a key, of which it may quote a part. */
  private String describe(ModelException failure) {
    String remote =
        ModelHttpClient.parseObject(failure.remoteError())
            .filter(_ -> failure.status() != 401 && failure.status() != 403)
            .flatMap(
                body ->
                    Stream.of("/error/message", "/error", "/message", "/detail")
                        .map(body::at)
                        .filter(JsonNode::isTextual)
                        .findFirst())
            .map(message -> " Its message: " + quote(message.asText()))
            .orElse("");
    return failure.getMessage() + remote;
  }

  private String quote(String remote) {
    String text = remote;
    for (Optional<ModelEndpoint> one : List.of(settings.chatEndpoint(), settings.speech())) {
      String key = one.map(ModelEndpoint::key).orElse("");
      text = key.isEmpty() ? text : text.replace(key, "…");
    }
    return RemoteText.sanitize(text, 500);
  }

  private boolean pass(String step, String detail) {
    steps.add(new StepResult(step, true, detail));
    return true;
  }

  private boolean fail(String step, String detail) {
    steps.add(new StepResult(step, false, detail));
    return false;
  }
}
