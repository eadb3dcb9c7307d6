package io.kodama.bench.scenario;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.scenario.UserGroupProtocol.Command;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** A user group in a child process, controlled through {@link UserGroupProtocol}. */
final class ChildProcessUserGroup implements UserGroup {

  private static final String MAIN_CLASS = "io.kodama.bench.Main";
  private static final List<String> JVM_FLAGS =
      List.of(
          "-Xmx1g",
          "-XX:+UseSerialGC",
          "-XX:+UseCompactObjectHeaders",
          "-XX:TieredStopAtLevel=1", // short-lived, so keep JIT compilation cheap
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private final Process process;
  private final BufferedReader in;
  private final BufferedWriter out;

  private ChildProcessUserGroup(Process process) {
    this.process = process;
    this.in = process.inputReader(StandardCharsets.UTF_8);
    this.out = process.outputWriter(StandardCharsets.UTF_8);
  }

  /** Starts the child process, which inherits standard error. */
  static ChildProcessUserGroup start(UserGroupConfig config) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_FLAGS);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS, "generator"));
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      ChildProcessUserGroup group = new ChildProcessUserGroup(process);
      group.write(config.toJson());
      return group;
    } catch (IOException e) {
      throw new ScenarioException("Failed to start a load generator process: " + e);
    }
  }

  private void write(String line) throws IOException {
    out.write(line);
    out.newLine();
    out.flush();
  }

  private String call(Command call, IntConsumer connected) {
    try {
      write(call.name().toLowerCase(Locale.ROOT));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith(UserGroupProtocol.DONE)) {
          return line.substring(UserGroupProtocol.DONE.length());
        }
        if (line.startsWith(UserGroupProtocol.FAILED)) {
          throw new ScenarioException(line.substring(UserGroupProtocol.FAILED.length()));
        }
        if (line.startsWith(UserGroupProtocol.CONNECTED)) {
          connected.accept(Integer.parseInt(line.substring(UserGroupProtocol.CONNECTED.length())));
        }
      }
    } catch (IOException e) {
      throw new ScenarioException("Lost contact with a load generator process: " + e.getMessage());
    }
    throw new ScenarioException("A load generator process exited unexpectedly.");
  }

  private String call(Command call) {
    return call(call, ignored -> {});
  }

  @Override
  public void populate() {
    call(Command.POPULATE);
  }

  @Override
  public int connect(IntConsumer connected) {
    return Integer.parseInt(call(Command.CONNECT, connected));
  }

  @Override
  public int onlineCount() {
    return Integer.parseInt(call(Command.ONLINE));
  }

  @Override
  public BroadcastResult broadcast() {
    return UserGroupProtocol.convertBroadcastResult(call(Command.TELL));
  }

  @Override
  public Reconciliation reconcile() {
    return UserGroupProtocol.convertReconciliation(call(Command.RECONCILE));
  }

  @Override
  public List<Long> pids() {
    return List.of(process.pid());
  }

  @Override
  public void close() {
    try {
      out.close();
      if (!process.waitFor(5, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      process.destroyForcibly();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
