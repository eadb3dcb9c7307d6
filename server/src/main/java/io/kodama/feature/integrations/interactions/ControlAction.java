package io.kodama.feature.integrations.interactions;

import io.kodama.core.rest.ApiException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The request body for the use of a control. The value of every control is a list of strings.
 *
 * @param state the values of the other controls, by control ID
 */
public record ControlAction(
    @Nullable String controlId,
    @Nullable List<String> values,
    @Nullable Map<String, List<String>> state,
    @Nullable String tabId) {

  /** Returns this action, or throws 422 if its state or tab ID is malformed. */
  public ControlAction checked() {
    return new ControlAction(controlId, values, checkState(state), Interaction.checkTabId(tabId));
  }

  /** Returns the state, which is empty for null, or throws 422 if a value is null. */
  public static Map<String, List<String>> checkState(@Nullable Map<String, List<String>> state) {
    if (state == null) {
      return Map.of();
    }
    if (state.values().stream()
        .filter(Objects::nonNull)
        .flatMap(List::stream)
        .anyMatch(Objects::isNull)) {
      throw ApiException.invalid("state must have a list of strings for each control");
    }
    return state;
  }
}
