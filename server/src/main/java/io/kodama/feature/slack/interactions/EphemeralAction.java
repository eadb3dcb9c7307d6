package io.kodama.feature.slack.interactions;

import io.kodama.feature.integrations.interactions.ControlAction;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@link ControlAction} with the token of its ephemeral message. */
public record EphemeralAction(
    @Nullable String buttonToken,
    @Nullable String controlId,
    @Nullable List<String> values,
    @Nullable Map<String, List<String>> state,
    @Nullable String tabId) {

  ControlAction toAction() {
    return new ControlAction(controlId, values, state, tabId).checked();
  }
}
