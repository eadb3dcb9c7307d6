package io.kodama.client.http;

import static io.kodama.client.http.ExampleCalls.buttons;
import static io.kodama.client.http.ExampleCalls.text;
import static io.kodama.client.http.ExampleCalls.withoutResult;
import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.frame.NewPost;
import io.kodama.client.http.ExampleCalls.ApiCall;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Maps the operations in {@code docs/wire/http.json} to the methods of {@link BotApi}. */
final class BotExampleCalls {

  private static final BlockAction ACTION =
      new BlockAction("c1", List.of("o2"), Map.of("c2", List.of("Friday")), "tab1");

  static final Map<String, ApiCall> CALLS =
      Map.ofEntries(
          entry(
              "previewManifest",
              (api, b) -> api.admin().bots().previewManifest(text(b, "manifest"))),
          entry("addBot", (api, b) -> api.admin().bots().create(fields(b))),
          entry("changeBot", (api, b) -> api.admin().bots().update("1", fields(b))),
          entry("listCommands", (api, b) -> api.bots().commands("5")),
          entry(
              "sendAction",
              (api, b) -> ExampleResponses.botResponse(api.bots().act("5", 12, ACTION))),
          entry(
              "sendEphemeralAction",
              (api, b) -> ExampleResponses.botResponse(api.bots().actEphemeral("5", "t1", ACTION))),
          entry("listShortcuts", (api, b) -> api.bots().shortcuts()),
          entry(
              "runShortcut",
              (api, b) ->
                  withoutResult(() -> api.bots().runShortcut("9", "file", "5", 12L, "tab1"))),
          entry(
              "runCommand",
              (api, b) ->
                  ExampleResponses.botResponse(
                      api.bots().run("5", text(b, "name"), text(b, "text")))),
          entry(
              "pressButton",
              (api, b) -> ExampleResponses.botResponse(api.bots().press("5", 12, "take"))),
          entry(
              "sendEphemeralMessage",
              (api, b) ->
                  Map.of(
                      "ephemeral_id",
                      api.bots()
                          .sendEphemeral(
                              "5", text(b, "user_id"), text(b, "content"), 4L, buttons(b)))),
          entry(
              "pressEphemeralButton",
              (api, b) ->
                  ExampleResponses.botResponse(api.bots().pressEphemeral("5", "t1", "take"))),
          entry(
              "setBotStatus",
              (api, b) -> withoutResult(() -> api.bots().setStatus("5", text(b, "text"), 4L))),
          entry("listAgentThreads", (api, b) -> api.bots().agentThreads("5", 4L)),
          entry("listViews", (api, b) -> Map.of("views", api.views().list("t1"))),
          entry(
              "sendViewAction",
              (api, b) ->
                  withoutResult(
                      () ->
                          api.views()
                              .act(
                                  "5",
                                  new BlockAction(
                                      "c1", List.of("a"), Map.of("c1", List.of("a")), "t1")))),
          entry(
              "submitView",
              (api, b) -> Map.of("errors", api.views().submit("5", 2, Map.of("c1", List.of("a"))))),
          entry(
              "closeView",
              (api, b) ->
                  withoutResult(() -> api.views().close("5", true, Map.of("c1", List.of("a"))))),
          entry("getBotHome", (api, b) -> api.views().home("5")),
          entry(
              "openBotTab",
              (api, b) -> withoutResult(() -> api.views().openTab("5", ViewApi.Tab.HOME))),
          entry("startStream", (api, b) -> api.bots().startStream(reply(text(b, "client_id")))),
          entry(
              "appendStream",
              (api, b) ->
                  withoutResult(() -> api.bots().appendStream("5", 12, 5, text(b, "text")))),
          entry("getStream", (api, b) -> api.bots().stream("5", 12)),
          entry(
              "finishStream",
              (api, b) -> api.bots().finishStream("5", 12, text(b, "content"), buttons(b))));

  private BotExampleCalls() {}

  private static Map<String, JsonNode> fields(JsonNode body) {
    return body.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static NewPost reply(String clientId) {
    return NewPost.to("5", "")
        .withClientId(UUID.fromString(clientId))
        .quoting(11)
        .inThread(4)
        .alsoInRoom()
        .quietly();
  }
}
