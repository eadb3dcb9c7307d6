package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.feature.integrations.interactions.ControlAction;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.platform.slack.SlackControl;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks what one user sends for the controls of a message or a view, and converts it for the bot.
 * Methods block.
 *
 * <p>In a state, an omitted control has its initial value. Unknown IDs are ignored, because the bot
 * can remove a control while the user types.
 */
public final class ControlValues {

  /** The controls that act once and keep no value. */
  private static final Set<String> STATELESS = Set.of("button", "overflow", "feedback");

  private final Map<String, SlackControl> controls;
  private final ChoiceStore choices;
  private final Instant now;

  /** Has no values if there is a problem. */
  private record Checked(List<String> values, @Nullable String problem) {}

  ControlValues(Map<String, SlackControl> controls, ChoiceStore choices, Instant now) {
    this.controls = controls;
    this.choices = choices;
    this.now = now;
  }

  /** Returns the control of an action, or throws 404 unless it exists and sends actions. */
  public SlackControl requireControl(ControlAction action) {
    SlackControl control = controls.get(RequestFields.required(action.controlId(), "control_id"));
    if (control == null || !control.wire().path("dispatch").asBoolean()) {
      throw ApiException.notFound("control");
    }
    return control;
  }

  /**
   * Returns {@code actions[0]}.
   *
   * @throws ApiException 404 as {@link #requireControl}, or 422 for values that it does not offer
   */
  public ObjectNode action(ControlAction action) {
    SlackControl control = requireControl(action);
    Checked checked = check(control, Objects.requireNonNullElse(action.values(), List.of()));
    if (checked.problem() != null) {
      throw ApiException.invalid(checked.problem());
    }
    boolean isButton = control.wire().path("type").asText().equals("button");
    if (checked.values().isEmpty() && !isButton && !hasState(control)) {
      throw ApiException.invalid("Select one of the options.");
    }
    return ControlJson.action(control, checked.values(), now);
  }

  /** Returns the {@code state} that includes the values of the action itself. */
  public ObjectNode stateAfter(ControlAction action) {
    Map<String, List<String>> state =
        new HashMap<>(Objects.requireNonNullElse(action.state(), Map.of()));
    state.put(requireControl(action).id(), Objects.requireNonNullElse(action.values(), List.of()));
    return state(state);
  }

  /**
   * Returns Slack's {@code state}. An invalid value counts as empty, so that an unfinished input
   * does not block another control.
   */
  public ObjectNode state(@Nullable Map<String, List<String>> state) {
    ObjectNode json = SlackJson.object();
    ObjectNode blocks = json.putObject("values");
    for (SlackControl control : controls.values()) {
      if (hasState(control)) {
        blocks
            .withObjectProperty(control.blockId())
            .set(
                control.element().path("action_id").asText(),
                ControlJson.state(control, check(control, valuesOf(control, state)).values()));
      }
    }
    return json;
  }

  /** Returns the problem of each invalid or missing value of a submission, by control ID. */
  public Map<String, String> errors(@Nullable Map<String, List<String>> state) {
    Map<String, String> errors = new LinkedHashMap<>();
    for (SlackControl control : controls.values()) {
      if (hasState(control)) {
        Checked checked = check(control, valuesOf(control, state));
        if (checked.problem() != null) {
          errors.put(control.id(), checked.problem());
        } else if (control.isRequired() && checked.values().stream().allMatch(String::isBlank)) {
          errors.put(control.id(), "This field is required.");
        }
      }
    }
    return errors;
  }

  private Checked check(SlackControl control, List<String> sent) {
    List<String> values = sent.equals(List.of("")) ? List.of() : sent;
    String problem = ValueRules.findProblem(control, values);
    if (problem != null) {
      return new Checked(List.of(), problem);
    }
    if (values.isEmpty() || !ValueRules.selectsIds(control)) {
      return new Checked(values, null);
    }
    Map<String, String> ids = choices.findSlackIds(control.wire(), values);
    return ids.keySet().containsAll(values)
        ? new Checked(values.stream().map(ids::get).toList(), null)
        : new Checked(List.of(), "The selected user or room is not available. Select another.");
  }

  private static List<String> valuesOf(
      SlackControl control, @Nullable Map<String, List<String>> state) {
    List<String> sent = state == null ? null : state.get(control.id());
    return sent != null
        ? sent
        : control.wire().path("initial").valueStream().map(JsonNode::asText).toList();
  }

  private static boolean hasState(SlackControl control) {
    return !control.isLegacy() && !STATELESS.contains(control.wire().path("type").asText());
  }
}
