package io.kodama.feature.integrations.bots;

import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.platform.db.StringRowsJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a bot's commands in one column: {@code [["deploy", "[target]", "Deploys the service"],
 * …]}. An empty string means an absent value.
 */
final class CommandsJson {

  private CommandsJson() {}

  static String write(List<Command> commands) {
    return StringRowsJson.write(
        commands,
        command ->
            List.of(command.name(), orEmpty(command.hint()), orEmpty(command.description())));
  }

  static List<Command> read(String text) {
    return StringRowsJson.read(
        text, row -> new Command(row.get(0), orNull(row.get(1)), orNull(row.get(2))));
  }

  private static String orEmpty(@Nullable String text) {
    return text == null ? "" : text;
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
