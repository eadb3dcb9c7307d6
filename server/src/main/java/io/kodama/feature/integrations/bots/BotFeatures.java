package io.kodama.feature.integrations.bots;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.platform.runtime.Json;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a Slack bot that an app manifest declares. The API, the database and exports use
 * the same JSON. The aliases are for released TypeScript clients, which send a bot back with its
 * nested keys in camel case.
 *
 * @param events the subscribed events, such as {@code message.im}; null for all
 * @param escapedCommands the commands with {@code should_escape}
 * @param globalCommands whether the commands are also offered in rooms that the bot has not joined
 * @param agent null unless the bot is an assistant or agent
 * @param requestUrls the exceptions to the bot's URL; unused in Socket Mode
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BotFeatures(
    @Nullable List<String> events,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Shortcut> shortcuts,
    @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonAlias("escapedCommands") List<String> escapedCommands,
    @JsonAlias("globalCommands") boolean globalCommands,
    @JsonAlias("homeTab") boolean homeTab,
    @JsonAlias("messagesTabHidden") boolean messagesTabHidden,
    @JsonAlias("messagesTabReadOnly") boolean messagesTabReadOnly,
    @Nullable Agent agent,
    @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonAlias("requestUrls") List<RequestUrl> requestUrls) {
  /** The features of a bot without a manifest. */
  public static final BotFeatures DEFAULT =
      new BotFeatures(null, List.of(), List.of(), false, false, false, false, null, List.of());

  private static final ObjectMapper JSON = Json.wireMapper().build();

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Shortcut(
      ShortcutType type,
      @JsonAlias("callbackId") String callbackId,
      String name,
      @Nullable String description) {}

  public enum ShortcutType {
    @JsonProperty("global")
    GLOBAL,
    @JsonProperty("message")
    MESSAGE
  }

  /**
   * @param assistant whether the app uses {@code assistant_view}, and so expects each conversation
   *     in a thread
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Agent(
      boolean assistant,
      @Nullable String description,
      @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonAlias("suggestedPrompts")
          List<Prompt> suggestedPrompts) {}

  public record Prompt(String title, String message) {}

  /**
   * @param command null for the URL of actions, shortcuts and views
   * @param url absolute, or a path on the host of the bot's URL
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record RequestUrl(@Nullable String command, String url) {}

  /** Returns the endpoint for a command, or for other interactions if the command is null. */
  public CallbackEndpoint endpointFor(@Nullable String command, CallbackEndpoint main) {
    return requestUrls.stream()
        .filter(
            one ->
                command == null ? one.command() == null : command.equalsIgnoreCase(one.command()))
        .findFirst()
        .map(
            one ->
                new CallbackEndpoint(
                    URI.create(main.url()).resolve(one.url()).toString(), main.secret()))
        .orElse(main);
  }

  public boolean subscribesTo(String event) {
    return events == null || events.contains(event);
  }

  /** Whether the text of a command has IDs in place of user and channel names. */
  public boolean shouldEscape(String command) {
    return escapedCommands.stream().anyMatch(command::equalsIgnoreCase);
  }

  /**
   * @throws IllegalArgumentException if the JSON is invalid
   */
  public static BotFeatures fromJson(String json) {
    try {
      return JSON.readValue(json, BotFeatures.class);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("Invalid bot features", e);
    }
  }

  public ObjectNode toJson() {
    return JSON.valueToTree(this);
  }
}
