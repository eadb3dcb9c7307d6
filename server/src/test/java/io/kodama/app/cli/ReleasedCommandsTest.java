package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.SettingsCatalog;
import io.kodama.releases.CompatibilityList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that every command and flag of every release still exists. */
class ReleasedCommandsTest {

  private static final Path LAUNCHER = Path.of("..", "kodama");

  @Test
  void shouldKeepAllReleasedCommandsAndFlags() throws IOException {
    SortedMap<String, Set<String>> commands = new TreeMap<>();
    add(Main.commandLine(), "kodama", commands);
    add(new CommandLine(io.kodama.local.Main.class), "kodama", commands);
    commands.put("./kodama", launcherCommands());
    commands.put("kodama-relay", relayCommands());

    SortedMap<String, List<String>> current = new TreeMap<>();
    commands.forEach((name, lines) -> current.put(name, List.copyOf(lines)));
    CompatibilityList.assertCompatible("commands.txt", current, CompatibilityList.SAME_LINES);
  }

  private static void add(
      CommandLine command, String name, SortedMap<String, Set<String>> commands) {
    commands.computeIfAbsent(name, n -> new TreeSet<>()).addAll(lines(command.getCommandSpec()));
    command.getSubcommands().forEach((word, sub) -> add(sub, name + " " + word, commands));
  }

  private static List<String> lines(CommandSpec command) {
    List<String> lines = new ArrayList<>();
    Set<String> settings =
        SettingsCatalog.all().stream()
            .map(setting -> "--" + setting.key())
            .collect(Collectors.toSet());
    Set<String> taken =
        command.options().stream()
            .flatMap(option -> Arrays.stream(option.names()))
            .collect(Collectors.toSet());
    if (taken.containsAll(settings)) {
      lines.add("every setting as a flag");
      taken.removeAll(settings);
    }
    for (OptionSpec option : command.options()) {
      Stream.of(option.names())
          .filter(taken::contains)
          .forEach(name -> lines.add(name + values(option)));
    }
    command
        .positionalParameters()
        .forEach(argument -> lines.add("argument " + argument.index() + values(argument)));
    return lines;
  }

  private static String values(ArgSpec argument) {
    if (argument.arity().max() == 0) {
      return "";
    }
    Object[] words = argument.type().getEnumConstants();
    String defaultValue = argument.defaultValue();
    return (words == null
            ? " VALUE"
            : Arrays.stream(words).map(Object::toString).collect(Collectors.joining("|", " ", "")))
        + (defaultValue == null ? "" : ", else " + defaultValue);
  }

  /** Returns the commands of the Debian package's relay script, with their arguments. */
  private static Set<String> relayCommands() throws IOException {
    Set<String> commands =
        Pattern.compile("'(\\d) ([a-z]+)'")
            .matcher(Files.readString(Path.of("../deploy/package/relay")))
            .results()
            .map(label -> label.group(2) + " VALUE".repeat(Integer.parseInt(label.group(1)) - 1))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(commands).isNotEmpty();
    return commands;
  }

  /** Returns the commands that the launcher script accepts as its first argument. */
  private static Set<String> launcherCommands() throws IOException {
    String script = Files.readString(LAUNCHER);
    Matcher label =
        Pattern.compile("(?m)^  ([a-z-]+(?: \\| [a-z-]+)*)\\)")
            .matcher(script.substring(script.indexOf("case \"$command\" in")));
    Set<String> words = new TreeSet<>();
    while (label.find()) {
      words.addAll(List.of(label.group(1).split(" \\| ")));
    }
    assertThat(words).contains("run", "test");
    return words;
  }
}
