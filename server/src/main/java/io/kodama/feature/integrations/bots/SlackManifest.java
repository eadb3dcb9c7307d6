package io.kodama.feature.integrations.bots;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.feature.integrations.bots.BotFields.CommandFields;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a Slack app manifest gives a bot.
 *
 * @param url empty for Socket Mode; null if the manifest has no usable URL
 * @param placeholderUrl the first request URL that was ignored as a placeholder
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SlackManifest(
    String username,
    String displayName,
    @Nullable String url,
    @Nullable String placeholderUrl,
    List<String> rights,
    List<String> extraRights,
    List<CommandFields> commands,
    BotFeatures features,
    List<Reason> reasons,
    List<Unsupported> unsupported) {

  /** The scopes, events and features that need a right. */
  record Reason(String right, List<String> neededBy) {}

  /**
   * @param type {@code scope}, {@code user_scope}, {@code event}, {@code user_event} or {@code
   *     feature}
   */
  record Unsupported(String type, String name) {}
}
