package io.kodama.verify.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Controls the single-node cluster of deploy/check/kubernetes and runs commands in it. */
final class TestCluster {

  static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The first start downloads Kubernetes and builds two images. */
  private static final long COMMAND_TIMEOUT_MINUTES = 30;

  record Result(int status, String output, String errors) {

    String requireSuccess() {
      assertThat(status).as("exit status, after:%n%s%n%s", output, errors).isZero();
      return output;
    }
  }

  private final Path workDirectory;
  private final Path logs;
  private final List<Process> logFollowers = new ArrayList<>();

  TestCluster(Path workDirectory, Path logs) {
    this.workDirectory = workDirectory;
    this.logs = logs;
  }

  /** Runs a subcommand of the cluster script. */
  Result control(String... arguments) throws IOException, InterruptedException {
    Path output = Files.createTempFile(workDirectory, "stdout", null);
    Path errors = Files.createTempFile(workDirectory, "stderr", null);
    Process process =
        script(arguments).redirectOutput(output.toFile()).redirectError(errors.toFile()).start();
    try {
      assertThat(process.waitFor(COMMAND_TIMEOUT_MINUTES, TimeUnit.MINUTES))
          .as("%s ends", List.of(arguments))
          .isTrue();
      return new Result(
          process.exitValue(), Files.readString(output).strip(), Files.readString(errors));
    } finally {
      terminate(process);
    }
  }

  /** Returns the directory with the passwords and the data of the services. */
  Path state() throws IOException, InterruptedException {
    return Path.of(control("state").requireSuccess());
  }

  /** Returns a loopback address that is relayed to a port of the node. */
  String forward(int port) throws IOException, InterruptedException {
    return "127.0.0.1:" + control("forward", String.valueOf(port)).requireSuccess();
  }

  /** Runs shell commands in the cluster's network, and logs them with their output. */
  Result tryRun(String commands) throws IOException, InterruptedException {
    log(Instant.now() + " $ " + commands);
    Result result = shell(commands);
    log(result.output() + "\n" + result.errors());
    return result;
  }

  String run(String commands) throws IOException, InterruptedException {
    return tryRun(commands).requireSuccess();
  }

  JsonNode get(String resource) throws IOException, InterruptedException {
    return JSON.readTree(shell("kubectl get --output json " + resource).requireSuccess());
  }

  void followLog(String pod) throws IOException {
    logFollowers.add(
        script("exec", "kubectl", "logs", "--follow", pod)
            .redirectErrorStream(true)
            .redirectOutput(logs.resolve(pod + ".log").toFile())
            .start());
  }

  void stopFollowingLogs() {
    logFollowers.forEach(TestCluster::terminate);
  }

  private Result shell(String commands) throws IOException, InterruptedException {
    return control("exec", "bash", "-euo", "pipefail", "-c", commands);
  }

  private ProcessBuilder script(String... arguments) {
    ProcessBuilder builder =
        new ProcessBuilder(CHECKOUT.resolve("deploy/check/kubernetes/cluster").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("CHECKOUT", CHECKOUT.toString());
    return builder.directory(workDirectory.toFile());
  }

  private void log(String text) throws IOException {
    Files.writeString(
        logs.resolve("commands.log"),
        text.strip() + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private static void terminate(Process process) {
    if (process.isAlive()) {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
    }
  }
}
