package io.kodama.bench.scenario;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.scenario.CrowdLines.Call;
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

/** A user group in a child process, controlled through {@link CrowdLines}. */
final class ProcessCrowd implements Crowd {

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

  private ProcessCrowd(Process process) {
    this.process = process;
    this.in = process.inputReader(StandardCharsets.UTF_8);
    this.out = process.outputWriter(StandardCharsets.UTF_8);
  }

  /** Starts the child process, which inherits standard error. */
  static ProcessCrowd start(CrowdPlan plan) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_FLAGS);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS, "generator"));
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      ProcessCrowd crowd = new ProcessCrowd(process);
      crowd.write(plan.line());
      return crowd;
    } catch (IOException e) {
      throw new ScenarioFailure("a process for more connections could not be started: " + e);
    }
  }

  private void write(String line) throws IOException {
    out.write(line);
    out.newLine();
    out.flush();
  }

  private String call(Call call, IntConsumer connected) {
    try {
      write(call.name().toLowerCase(Locale.ROOT));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith(CrowdLines.DONE)) {
          return line.substring(CrowdLines.DONE.length());
        }
        if (line.startsWith(CrowdLines.FAILED)) {
          throw new ScenarioFailure(line.substring(CrowdLines.FAILED.length()));
        }
        if (line.startsWith(CrowdLines.CONNECTED)) {
          connected.accept(Integer.parseInt(line.substring(CrowdLines.CONNECTED.length())));
        }
      }
    } catch (IOException e) {
      throw new ScenarioFailure("a process of the generator is lost: " + e.getMessage());
    }
    throw new ScenarioFailure("a process of the generator ended");
  }

  private String call(Call call) {
    return call(call, nobody -> {});
  }

  @Override
  public void populate() {
    call(Call.POPULATE);
  }

  @Override
  public int connect(IntConsumer connected) {
    return Integer.parseInt(call(Call.CONNECT, connected));
  }

  @Override
  public int online() {
    return Integer.parseInt(call(Call.ONLINE));
  }

  @Override
  public Told tell() {
    return CrowdLines.told(call(Call.TELL));
  }

  @Override
  public Reconciliation reconcile() {
    return CrowdLines.account(call(Call.RECONCILE));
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
