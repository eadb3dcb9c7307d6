package io.kodama.app;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.docs.ApiSpecification;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * State shared by the fuzzers: the server, the caller's credentials, and the examples from the API
 * specifications with their IDs replaced by existing ones. Thread-safe.
 */
final class FuzzTarget {

  /**
   * A documented operation.
   *
   * @param body the body of its first example, or empty if the operation has no body
   */
  record Example(String method, String path, String body) {}

  private static final List<String> METHODS = List.of("get", "put", "post", "patch", "delete");

  /** The fuzzers' credentials: a user's token, and an API key for admin routes. */
  record Caller(String userId, String token, String apiKey) {}

  private final URI server;
  private final Caller caller;
  private final String otherUser;
  private final String openRoom;
  private final String closedRoom;
  private final ApiSpecification calls = ApiSpecification.lenient("openapi.yaml");
  private final ApiSpecification live = ApiSpecification.lenient("asyncapi.yaml");
  private final Map<String, Long> responseCounts = new ConcurrentHashMap<>();

  /**
   * @param openRoom a room that the caller is a member of
   * @param closedRoom a room that neither user is a member of
   */
  FuzzTarget(Server server, Caller caller, String otherUser, String openRoom, String closedRoom) {
    this.server = URI.create("http://127.0.0.1:" + server.port());
    this.caller = caller;
    this.otherUser = otherUser;
    this.openRoom = openRoom;
    this.closedRoom = closedRoom;
  }

  URI server() {
    return server;
  }

  Caller caller() {
    return caller;
  }

  /** Counts a response by its status or close code. */
  void count(String response) {
    responseCounts.merge(response, 1L, Long::sum);
  }

  String summary() {
    return new TreeMap<>(responseCounts).toString();
  }

  /** Replaces the example's placeholders with existing IDs and a valid token. */
  String withRealIds(String example, String room) {
    return example
        .replace("{room_id}", room)
        .replace("{user_id}", otherUser)
        .replaceAll("[{][a-z_]+[}]", caller.userId())
        .replaceAll("eyJ[A-Za-z0-9_.-]+", caller.token())
        .replace("18236051738700", room)
        .replace("18236051738624", caller.userId())
        .replace("18236051738625", otherUser);
  }

  String otherUser() {
    return otherUser;
  }

  String openRoom() {
    return openRoom;
  }

  String closedRoom() {
    return closedRoom;
  }

  List<Example> requests() {
    List<Example> examples = new ArrayList<>();
    calls
        .at("/paths")
        .properties()
        .forEach(
            path -> {
              String base = path.getValue().has("servers") ? "" : "/api/v1";
              for (String method : METHODS) {
                if (path.getValue().has(method)) {
                  JsonNode bodies =
                      path.getValue()
                          .get(method)
                          .at("/requestBody/content/application~1json/examples");
                  examples.add(
                      new Example(
                          method.toUpperCase(Locale.ROOT),
                          base + path.getKey(),
                          bodies.isMissingNode()
                              ? ""
                              : calls.resolve(bodies.iterator().next()).get("value").toString()));
                }
              }
            });
    return examples;
  }

  List<String> frames() {
    List<String> frames = new ArrayList<>();
    for (JsonNode operation : live.at("/operations")) {
      if (operation.get("action").textValue().equals("receive")) {
        for (JsonNode message : operation.get("messages")) {
          live.resolve(message)
              .get("examples")
              .forEach(example -> frames.add(example.get("payload").toString()));
        }
      }
    }
    return frames;
  }
}
