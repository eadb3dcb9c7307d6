package io.kodama.feature.integrations.bots;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.feature.integrations.bots.BotFeatures.Agent;
import io.kodama.feature.integrations.bots.BotFeatures.RequestUrl;
import io.kodama.feature.integrations.bots.BotFeatures.Shortcut;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.model.VisibleText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the commands and features of a bot. Methods throw an {@link ApiException}. */
public final class BotFields {
  static final int MAX_HINT_LENGTH = 100;
  static final int MAX_DESCRIPTION_LENGTH = 200;
  static final int MAX_NAME_LENGTH = 255;
  static final int MAX_TEXT_LENGTH = 3_000;
  static final int MAX_PROMPTS = 4;
  private static final int MAX_COMMANDS = 50;
  private static final int MAX_SHORTCUTS = 20;
  private static final int MAX_EVENTS = 100;
  private static final Pattern COMMAND = Pattern.compile("[^/\\p{Z}\\p{C}]{1,32}");

  private BotFields() {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CommandFields(@Nullable String name, @Nullable String hint, @Nullable String description) {
    static List<CommandFields> of(List<Command> commands) {
      return commands.stream()
          .map(one -> new CommandFields(one.name(), one.hint(), one.description()))
          .toList();
    }
  }

  static List<Command> commands(List<? extends @Nullable CommandFields> requested) {
    List<Command> commands = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (CommandFields one : requested) {
      CommandFields command = RequestFields.required(one, "commands");
      String name = RequestFields.required(command.name(), "commands.name");
      if (!COMMAND.matcher(name).matches() || !names.add(name.toLowerCase(Locale.ROOT))) {
        throw ApiException.invalid(
            "commands.name must be unique and have 1 to 32 characters without spaces or slashes: %.40s"
                .formatted(name));
      }
      commands.add(
          new Command(
              name,
              singleLine(command.hint(), MAX_HINT_LENGTH, "hint"),
              singleLine(command.description(), MAX_DESCRIPTION_LENGTH, "description")));
    }
    if (commands.size() > MAX_COMMANDS) {
      throw ApiException.invalid("A bot can have at most %d commands.".formatted(MAX_COMMANDS));
    }
    return List.copyOf(commands);
  }

  private static @Nullable String singleLine(@Nullable String text, int maxLength, String field) {
    String line = text == null ? "" : VisibleText.normalizeName(text);
    if (line.codePointCount(0, line.length()) > maxLength
        || line.codePoints().anyMatch(Character::isISOControl)) {
      throw ApiException.invalid(
          "%s must be a single line of at most %d characters".formatted(field, maxLength));
    }
    return line.isEmpty() ? null : line;
  }

  /** Checks features that were read from JSON, in which any field can be missing. */
  public static BotFeatures features(BotFeatures features) {
    if (features.events() != null) {
      each(
          features.events(),
          MAX_EVENTS,
          "events",
          event -> {
            if (SlackScopes.rightsForEvent(event).isEmpty()) {
              throw ApiException.invalid(
                  "features.events contains an unsupported event: %.80s".formatted(event));
            }
          });
    }
    each(
        features.escapedCommands(),
        MAX_COMMANDS,
        "escaped_commands",
        name -> requireText(name, MAX_NAME_LENGTH, "escaped_commands"));
    each(features.shortcuts(), MAX_SHORTCUTS, "shortcuts", BotFields::checkShortcut);
    each(features.requestUrls(), MAX_COMMANDS + 1, "request_urls", BotFields::checkUrl);
    Agent agent = features.agent();
    if (agent != null) {
      checkText(agent.description(), MAX_TEXT_LENGTH, "agent.description");
      each(
          agent.suggestedPrompts(),
          MAX_PROMPTS,
          "agent.suggested_prompts",
          prompt -> {
            requireText(prompt.title(), MAX_NAME_LENGTH, "agent.suggested_prompts.title");
            requireText(prompt.message(), MAX_TEXT_LENGTH, "agent.suggested_prompts.message");
          });
    }
    return features;
  }

  private static void checkShortcut(Shortcut shortcut) {
    RequestFields.required(shortcut.type(), "features.shortcuts.type");
    requireText(shortcut.callbackId(), MAX_NAME_LENGTH, "shortcuts.callback_id");
    requireText(shortcut.name(), MAX_NAME_LENGTH, "shortcuts.name");
    checkText(shortcut.description(), MAX_DESCRIPTION_LENGTH, "shortcuts.description");
  }

  private static void checkUrl(RequestUrl target) {
    checkText(target.command(), MAX_NAME_LENGTH, "request_urls.command");
    String url = target.url();
    requireText(url, MAX_TEXT_LENGTH, "request_urls.url");
    String absolute = url.startsWith("/") && !url.startsWith("//") ? "https://host" + url : url;
    if (!RequestFields.url(absolute).equals(absolute)) {
      throw ApiException.invalid("features.request_urls.url must not contain spaces");
    }
  }

  private static <T> void each(List<T> items, int max, String field, Consumer<T> check) {
    if (items.size() > max) {
      throw ApiException.invalid("features.%s must have at most %d items".formatted(field, max));
    }
    items.forEach(item -> check.accept(RequestFields.required(item, "features." + field)));
  }

  private static void requireText(@Nullable String text, int maxLength, String field) {
    if (text == null || VisibleText.isBlank(text)) {
      throw ApiException.invalid("features.%s is required".formatted(field));
    }
    checkText(text, maxLength, field);
  }

  private static void checkText(@Nullable String text, int maxLength, String field) {
    if (text != null
        && (text.codePointCount(0, text.length()) > maxLength
            || text.codePoints()
                .anyMatch(c -> c == 0 || Character.getType(c) == Character.SURROGATE))) {
      throw ApiException.invalid(
          "features.%s must be text of at most %d characters".formatted(field, maxLength));
    }
  }
}
