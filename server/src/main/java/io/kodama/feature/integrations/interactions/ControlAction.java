package io.kodama.feature.integrations.interactions;

import java.util.List;
import java.util.Map;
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
    @Nullable String tabId) {}
