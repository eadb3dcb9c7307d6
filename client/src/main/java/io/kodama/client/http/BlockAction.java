package io.kodama.client.http;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The use of a control in the blocks of a message or a view.
 *
 * @param values option values, user or room IDs, or one text; empty for a button
 * @param state the values of the other controls by ID. An omitted control has its initial value.
 * @param tabId identifies the client in which the bot may open a modal
 */
public record BlockAction(
    String controlId,
    List<String> values,
    Map<String, List<String>> state,
    @Nullable String tabId) {

  public BlockAction {
    values = List.copyOf(values);
    state = Map.copyOf(state);
  }

  public static BlockAction of(String controlId, String... values) {
    return new BlockAction(controlId, List.of(values), Map.of(), null);
  }

  Map<String, Object> toBody() {
    return KodamaApi.body(
        "control_id", controlId, "values", values, "state", state, "tab_id", tabId);
  }
}
