package io.kodama.feature.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.models.ModelException.Reason;
import io.kodama.platform.runtime.Json;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Calls {@code /chat/completions}. Servers accept different parameters, so the client omits those
 * that an error names, and remembers that for later calls.
 */
final class ChatClient implements ChatModel {
  /** The tokens of the chat template. */
  private static final int TEMPLATE_TOKENS = 64;

  /** Added to the output limit of a model whose reasoning cannot be turned off. */
  private static final int REASONING_TOKENS = 4096;

  /**
   * Ollama and OpenAI turn reasoning off with {@code reasoning_effort}, and llama.cpp and vLLM with
   * {@code chat_template_kwargs}.
   */
  private static final Map<String, Object> OPTIONAL_PARAMETERS =
      Map.of(
          "temperature",
          0,
          "reasoning_effort",
          "none",
          "chat_template_kwargs",
          Map.of("enable_thinking", false));

  private final ModelHttpClient http;
  private final ModelEndpoint endpoint;
  private final int context;
  private final Set<String> unsupported = ConcurrentHashMap.newKeySet();
  private volatile boolean alwaysReasons;

  ChatClient(ModelHttpClient http, ModelEndpoint endpoint, int context) {
    this.http = http;
    this.endpoint = endpoint;
    this.context = context;
  }

  @Override
  public boolean fits(String instructions, String input, int maxOutputTokens) {
    return estimate(instructions, input) + maxOutputTokens <= context;
  }

  private static long estimate(String instructions, String input) {
    return TEMPLATE_TOKENS + TokenEstimate.atMost(instructions) + TokenEstimate.atMost(input);
  }

  @Override
  public JsonNode complete(
      String instructions, String input, ObjectNode schema, int maxOutputTokens) {
    boolean reasons = alwaysReasons;
    long unused = context - estimate(instructions, input) - maxOutputTokens;
    int limit = maxOutputTokens + (reasons ? Math.clamp(unused, 0, REASONING_TOKENS) : 0);
    JsonNode response = send(instructions, input, schema, limit);
    if (wasTruncated(response.at("/usage/prompt_tokens").asLong(), instructions + "\n" + input)
        || exceededOllamaContext(response)) {
      throw new ModelException(Reason.TOO_LONG, "The endpoint dropped a part of the input.");
    }
    JsonNode choice = response.at("/choices/0");
    if (choice.path("finish_reason").asText().equals("length")) {
      if (!reasons && hasReasoned(response)) {
        alwaysReasons = true;
        return complete(instructions, input, schema, maxOutputTokens);
      }
      throw new ModelException(Reason.TOO_LONG, "The answer reached the token limit.");
    }
    return parseAnswer(choice.at("/message/content").asText());
  }

  private JsonNode send(String instructions, String input, ObjectNode schema, int limit) {
    while (true) {
      ObjectNode body = createBody(instructions, input, schema, limit);
      try {
        return http.send(
            endpoint
                .request("/chat/completions")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
      } catch (ModelException e) {
        List<String> rejected = rejectedParameters(e).filter(body::has).toList();
        if (rejected.isEmpty()) {
          throw e;
        }
        unsupported.addAll(rejected);
      }
    }
  }

  private static Stream<String> rejectedParameters(ModelException failure) {
    if (failure.reason() != Reason.REJECTED
        || (failure.status() != 400 && failure.status() != 422)) {
      return Stream.empty();
    }
    String error = failure.remoteError();
    return Stream.concat(
        OPTIONAL_PARAMETERS.keySet().stream().filter(error::contains),
        error.contains("max_completion_tokens") ? Stream.of("max_tokens") : Stream.empty());
  }

  private ObjectNode createBody(String instructions, String input, ObjectNode schema, int limit) {
    ObjectNode body = Json.JSON.valueToTree(OPTIONAL_PARAMETERS);
    body.remove(unsupported);
    body.put("model", endpoint.name());
    body.put(unsupported.contains("max_tokens") ? "max_completion_tokens" : "max_tokens", limit);
    ArrayNode messages = body.putArray("messages");
    messages.addObject().put("role", "system").put("content", instructions);
    messages.addObject().put("role", "user").put("content", input);
    ObjectNode closed = schema.deepCopy();
    boolean isStrict = closeObjects(closed);
    body.putObject("response_format")
        .put("type", "json_schema")
        .putObject("json_schema")
        .put("name", "answer")
        .put("strict", isStrict)
        .set("schema", closed);
    return body;
  }

  /**
   * Forbids additional properties in all objects of a schema. Returns whether all properties are
   * required. OpenAI's strict mode needs both.
   */
  private static boolean closeObjects(JsonNode schema) {
    boolean isStrict = true;
    if (schema instanceof ObjectNode object && object.path("type").asText().equals("object")) {
      object.put("additionalProperties", false);
      isStrict = object.path("required").size() == object.path("properties").size();
    }
    for (JsonNode child : schema) {
      isStrict &= closeObjects(child);
    }
    return isStrict;
  }

  /**
   * Ollama cuts a long input to its own context, or in later versions to half of it plus a few
   * tokens, and reports only what it kept. That context may be smaller than {@code model.context},
   * but is usually a power of two. A complete input of such a length is rare, and is merely split.
   */
  private boolean wasTruncated(long promptTokens, String prompt) {
    if (promptTokens <= 0) {
      return false;
    }
    long powerOfTwo = Long.highestOneBit(promptTokens + 1);
    return promptTokens >= context - 1
        || promptTokens < TokenEstimate.atLeast(prompt)
        || (powerOfTwo >= 1024 && promptTokens <= powerOfTwo + 3);
  }

  /**
   * If its context fills up during the answer, Ollama drops a part of the input and continues. Only
   * its list of loaded models tells the size of that context.
   */
  private boolean exceededOllamaContext(JsonNode response) {
    if (!response.path("system_fingerprint").asText().equals("fp_ollama")) {
      return false;
    }
    JsonNode loaded;
    try {
      loaded = http.send(endpoint.root().request("/api/ps")).path("models");
    } catch (ModelException e) {
      return false; // A proxy may pass on only the OpenAI-compatible API.
    }
    int actual = endpoint.entryIn(loaded, "name").path("context_length").asInt();
    return actual > 0 && response.at("/usage/total_tokens").asInt() > actual;
  }

  private static boolean hasReasoned(JsonNode response) {
    JsonNode message = response.at("/choices/0/message");
    return response.at("/usage/completion_tokens_details/reasoning_tokens").asLong() > 0
        || !message.path("reasoning").asText("").isEmpty()
        || !message.path("reasoning_content").asText("").isEmpty()
        || message.path("content").asText().stripLeading().startsWith("<think>");
  }

  /** Skips reasoning and a code fence before the JSON. The parser ignores what follows it. */
  private static JsonNode parseAnswer(String content) {
    String answer = content.strip();
    int endOfReasoning = answer.startsWith("{") ? -1 : answer.indexOf("</think>");
    if (endOfReasoning >= 0) {
      answer = answer.substring(endOfReasoning + "</think>".length()).strip();
    }
    return ModelHttpClient.parseObject(answer.replaceFirst("^```(json)?", ""))
        .orElseThrow(() -> new ModelException(Reason.BAD_ANSWER, "The answer is not JSON."));
  }
}
