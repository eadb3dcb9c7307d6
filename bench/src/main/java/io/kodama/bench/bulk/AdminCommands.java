package io.kodama.bench.bulk;

import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.target.ServerUnderTest;
import io.kodama.local.KodamaProcess;
import io.kodama.local.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs an administrator's commands beside an embedded server, one at a time. Each call blocks, and
 * throws {@link ScenarioException} if the command fails.
 *
 * @param folder receives the commands' files
 */
public record AdminCommands(KodamaProcess server, Path folder) {

  /** Fixed, so that a command fails if its memory grows with the data. */
  public static final String MAX_HEAP = "-Xmx512m";

  private static final Pattern IMPORTED = Pattern.compile("(?m)^messages +[\\d,]+ +([\\d,]+)");
  private static final Pattern EXPORTED = Pattern.compile("rooms and ([\\d,]+) messages");
  private static final Pattern RESTORED = Pattern.compile("Restored ([\\d,]+) messages");

  /** Unpacks a ZIP file and compresses its content again, as a measure of the machine's speed. */
  public void pass(Path zip) {
    String script = "unzip -p \"$0\" | gzip >/dev/null";
    run("pass", List.of("bash", "-o", "pipefail", "-c", script, zip.toString()));
  }

  /** Returns the number of new messages. */
  public long importFile(Path file) {
    return count(IMPORTED, kodama("import", data(), file.toString()));
  }

  /** Returns the number of exported messages, and deletes the export. */
  public long export(String option) {
    Path file = folder.resolve("export.zip");
    String output = kodama("export", data(), option, file.toString());
    try {
      Files.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return count(EXPORTED, output);
  }

  public void backUp() {
    kodama("backup", data(), backup());
  }

  /** Restores the backup into a new data directory, and returns its number of messages. */
  public long restore() {
    return count(RESTORED, kodama("restore", "--data=" + folder.resolve("restored"), backup()));
  }

  /** Returns the resident memory of the running command, without PostgreSQL, or 0. */
  public long residentBytes() {
    Optional<Long> serverPid = server.pid();
    return ProcessHandle.current()
        .children()
        .mapToLong(ProcessHandle::pid)
        .filter(pid -> !serverPid.equals(Optional.of(pid)))
        .map(ServerUnderTest::residentBytesOf)
        .sum();
  }

  private String data() {
    return "--data=" + server.folder().resolve("data");
  }

  private String backup() {
    return folder.resolve("backup.tar.gz").toString();
  }

  private String kodama(String... arguments) {
    List<String> options = List.of(MAX_HEAP, "-Duser.language=en");
    List<String> command =
        new ArrayList<>(KodamaProcess.javaCommand(server.program(), arguments[0], options));
    command.addAll(List.of(arguments));
    return run(arguments[0], command);
  }

  private String run(String name, List<String> command) {
    Path log = folder.resolve(name + ".log");
    try {
      if (Subprocess.run(new ProcessBuilder(command), log) != 0) {
        throw new ScenarioException("The " + name + " failed. " + Subprocess.describeLog(log));
      }
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long count(Pattern pattern, String output) {
    Matcher match = pattern.matcher(output);
    if (!match.find()) {
      throw new ScenarioException("The command printed no message count:\n" + output);
    }
    return Long.parseLong(match.group(1).replace(",", ""));
  }
}
