package io.kodama.feature.slack.views;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rules.RoomAction;
import io.kodama.feature.integrations.interactions.BotCalls;
import io.kodama.feature.integrations.interactions.ControlAction;
import io.kodama.feature.slack.api.SlackArguments;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.interactions.ControlValues;
import io.kodama.feature.slack.interactions.SlackInteractions;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.runtime.RemoteText;
import io.kodama.platform.slack.SlackControl;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends a user's actions in a view to its bot, and applies the acknowledgments. Thread-safe;
 * blocks.
 */
record ViewInteractions(ViewStore store, ViewParser parser, SlackInteractions interactions) {
  private static final int MAX_ERROR_LENGTH = 2_000;

  /**
   * @param controlId null if the bot named no input block
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record FieldError(@Nullable String controlId, String message) {}

  void act(ApiRequest request, BotView view, ControlAction action) {
    ObjectNode payload = begin("block_actions", request, view, action.tabId());
    ControlValues values = interactions.values(view.user(), controls(view));
    payload.putArray("actions").add(values.action(action));
    payload.putObject("container").put("type", "view").put("view_id", SlackIds.view(view.id()));
    send(payload, view, values.stateAfter(action));
  }

  /** Returns no errors if the bot accepted the submission. After a failure, the view stays open. */
  List<FieldError> submit(
      ApiRequest request, BotView view, long version, Map<String, List<String>> state) {
    if (version != view.version()) {
      throw conflict();
    }
    ObjectNode payload = begin("view_submission", request, view, null);
    Map<String, SlackControl> controls = controls(view);
    ControlValues values = interactions.values(view.user(), controls);
    Map<String, String> errors = values.errors(state);
    if (!errors.isEmpty()) {
      return errors.entrySet().stream()
          .map(error -> new FieldError(error.getKey(), error.getValue()))
          .toList();
    }
    ObjectNode slackState = values.state(state);
    payload.set("response_urls", responseUrls(request, view, controls.values(), slackState));
    if (!store.tryBeginSubmission(view)) {
      throw conflict();
    }
    try {
      return applyAcknowledgment(view, controls.values(), send(payload, view, slackState));
    } finally {
      store.endSubmission(view);
    }
  }

  /**
   * Closes a view, even if its bot cannot be notified.
   *
   * @param all whether the user closed the whole modal, which Slack reports for its first view
   */
  void close(ApiRequest request, BotView view, boolean all, Map<String, List<String>> state) {
    BotView reported =
        all
            ? store.find(view.rootId()).filter(root -> root.hasFlag("notify_on_close")).orElse(view)
            : view;
    boolean isCleared = all || view.hasFlag("clear_on_close");
    try {
      if (store.close(view, isCleared) == 0 || !reported.hasFlag("notify_on_close")) {
        return;
      }
      interactions.requireUsable(view.user(), view.bot());
      ObjectNode payload =
          begin("view_closed", request, reported, null).put("is_cleared", isCleared);
      // Without a trigger, the bot cannot reopen the modal.
      payload.remove("trigger_id");
      send(
          payload,
          reported,
          interactions
              .values(view.user(), controls(reported))
              .state(reported.id() == view.id() ? state : Map.of()));
    } catch (ApiException | SlackException _) {
      // The user has nothing to retry. Failed calls are counted in kodama.bot.calls.
    }
  }

  private ObjectNode begin(
      String type, ApiRequest request, BotView view, @Nullable String homeTabId) {
    ViewPlacement placement = view.placement();
    return placement.isHome()
        ? interactions.begin(type, request, view.bot(), homeTabId, null)
        : interactions.begin(
            type,
            request,
            view.bot(),
            "".equals(placement.tabId()) ? null : placement.tabId(),
            view.id());
  }

  private String send(ObjectNode payload, BotView view, ObjectNode state) {
    payload.set("view", view.toSlackJson().set("state", state));
    return interactions.call(view.bot(), view.user(), payload);
  }

  private ArrayNode responseUrls(
      ApiRequest request, BotView view, Collection<SlackControl> controls, JsonNode state) {
    ArrayNode urls = Json.JSON.createArrayNode();
    for (SlackControl control : controls) {
      if (control.isInput() && control.element().path("response_url_enabled").asBoolean()) {
        String actionId = control.element().path("action_id").asText();
        JsonNode value = state.path("values").path(control.blockId()).path(actionId);
        String channel =
            value.path("selected_conversation").asText(value.path("selected_channel").asText(""));
        SlackIds.parseChannel(channel)
            .ifPresent(
                room ->
                    urls.addObject()
                        .put("block_id", control.blockId())
                        .put("action_id", actionId)
                        .put("channel_id", channel)
                        .put("response_url", interactions.responseUrl(request, view.bot(), room)));
      }
    }
    return urls;
  }

  private List<FieldError> applyAcknowledgment(
      BotView view, Collection<SlackControl> controls, String body) {
    try {
      // Web frameworks send a text such as "OK" in place of an empty body.
      JsonNode ack =
          body.startsWith("{")
              ? SlackArguments.parse(Map.of(), null, body.getBytes(StandardCharsets.UTF_8))
              : SlackJson.object();
      Supplier<ViewContent> next = () -> parser.parse(ack.path("view"), view.placement(), _ -> {});
      switch (ack.path("response_action").asText("")) {
        case "" -> store.close(view, false);
        case "clear" -> store.close(view, true);
        case "update" -> store.update(view, next.get(), null);
        case "push" -> store.push(view, next.get(), null);
        case "errors" -> {
          if (!ack.path("errors").isEmpty()) {
            return fieldErrors(view, ack.path("errors"), controls);
          }
          store.close(view, false);
        }
        default -> throw SlackException.invalidArguments("response_action is unknown");
      }
      return List.of();
    } catch (SlackException e) {
      String detail = e.toJson().at("/response_metadata/messages/0").asText();
      throw BotCalls.botError(
          RemoteText.sanitize(
              "The bot's response could not be applied: " + e.error() + " " + detail));
    } catch (ApiException e) {
      throw BotCalls.asBotFailure(e);
    }
  }

  private List<FieldError> fieldErrors(
      BotView view, JsonNode byBlockId, Collection<SlackControl> controls) {
    if (!byBlockId.isObject()) {
      throw SlackException.invalidArguments("errors must be an object");
    }
    Map<String, String> inputs = new HashMap<>();
    controls.stream()
        .filter(SlackControl::isInput)
        .forEach(input -> inputs.put(input.blockId(), input.id()));
    List<FieldError> errors =
        byBlockId
            .propertyStream()
            .map(
                error ->
                    new FieldError(
                        inputs.get(error.getKey()),
                        RemoteText.sanitize(error.getValue().asText(), MAX_ERROR_LENGTH)))
            .toList();
    String texts = errors.stream().map(FieldError::message).collect(Collectors.joining("\n"));
    parser.requireTexts(view.placement(), new RoomAction.ShowEphemeral(texts));
    return errors;
  }

  private static Map<String, SlackControl> controls(BotView view) {
    Map<String, SlackControl> controls = SlackContentParser.controls(view.content().source());
    // The source lacks the room that default_to_current_conversation selected.
    for (JsonNode menu : view.content().shown().findParents(ViewParser.DEFAULTS_TO_CURRENT_ROOM)) {
      SlackControl control = controls.get(menu.path("id").asText());
      if (control != null && menu.has("initial")) {
        control.wire().set("initial", menu.get("initial"));
      }
    }
    return controls;
  }

  private static ApiException conflict() {
    return ApiException.of(
        ApiException.Code.CHANGED,
        "The view has changed or is being submitted. Fetch it before you submit again.");
  }
}
