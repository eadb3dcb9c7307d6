package io.kodama.docs;

import io.kodama.app.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Checks that docs/reference/cli.md matches the help of the server and of the launcher. */
class CliReferenceTest {

  private static final String HELP_START = "cat <<'TEXT'\n";

  private final StringBuilder page = new StringBuilder();

  @Test
  void shouldShowHelpOfEveryCommand() throws IOException {
    addCommand(Main.commandLine());
    addSection("Commands in a source checkout", launcherHelp());

    GeneratedPage.assertCurrent("cli.md", page.toString());
  }

  private void addCommand(CommandLine command) {
    addSection(command.getCommandSpec().qualifiedName(), command.getUsageMessage(Ansi.OFF));
    command.getSubcommands().values().stream().distinct().forEach(this::addCommand);
  }

  private void addSection(String title, String help) {
    page.append("\n## %s\n\n```text\n%s\n```\n".formatted(title, help.strip()));
  }

  private static String launcherHelp() throws IOException {
    String script = Files.readString(Path.of("..", "kodama"));
    int start = script.indexOf(HELP_START) + HELP_START.length();
    return script.substring(start, script.indexOf("\nTEXT\n", start));
  }
}
