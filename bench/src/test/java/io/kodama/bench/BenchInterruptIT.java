package io.kodama.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that an interrupted run leaves no processes or files behind. */
@Tag("system")
class BenchInterruptIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir static Path folder;

  private static List<String> arguments(String... flags) {
    List<String> arguments = new ArrayList<>(List.of("connections"));
    arguments.addAll(BenchRunner.EMBEDDED);
    arguments.addAll(List.of("--out", folder.resolve("out").toString()));
    arguments.addAll(List.of(flags));
    return arguments;
  }

  private static boolean outputContains(Path directory, String text) throws IOException {
    return Files.readString(directory.resolve("output.txt")).contains(text);
  }

  /** Returns whether the server JVM is running, as opposed to a short-lived helper command. */
  private static boolean hasStartedServer(Process tool) {
    return BenchRunner.liveDescendants(tool).stream()
        .anyMatch(process -> process.info().command().orElse("").endsWith("/java"));
  }

  private static void terminateAndAssertCleanedUp(Process tool, Path directory) throws Exception {
    List<ProcessHandle> started = BenchRunner.liveDescendants(tool);
    assertThat(started).as("child processes").isNotEmpty();

    tool.destroy(); // SIGTERM; SIGINT runs the same shutdown hook
    assertThat(tool.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();

    await().atMost(TIMEOUT).until(() -> started.stream().noneMatch(ProcessHandle::isAlive));
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files.filter(file -> file.getFileName().toString().startsWith("kodama-bench-")))
          .isEmpty();
    }
  }

  @Test
  @Tag("long")
  void shouldCleanUpWhenTerminatedWhileIdle() throws Exception {
    Path directory = Files.createDirectory(folder.resolve("resting"));
    Process tool =
        BenchRunner.start(
            directory, arguments("--users", "200", "--processes", "2", "--seconds", "600"));
    try {
      await().atMost(TIMEOUT).until(() -> outputContains(directory, "all connections requested"));
      terminateAndAssertCleanedUp(tool, directory);
    } finally {
      BenchRunner.kill(tool);
    }
  }

  @Test
  @Tag("long")
  void shouldCleanUpWhenTerminatedDuringServerShutdown() throws Exception {
    Path directory = Files.createDirectory(folder.resolve("stopping"));
    Process tool = BenchRunner.start(directory, arguments("--users", "2", "--seconds", "1"));
    try {
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> outputContains(directory, "stopping the server"));
      terminateAndAssertCleanedUp(tool, directory);
    } finally {
      BenchRunner.kill(tool);
    }
  }

  @Test
  void shouldCleanUpWhenTerminatedDuringServerStartup() throws Exception {
    Path directory = Files.createDirectory(folder.resolve("starting"));
    Process tool = BenchRunner.start(directory, arguments("--users", "200", "--seconds", "600"));
    try {
      await().atMost(TIMEOUT).until(() -> hasStartedServer(tool));
      terminateAndAssertCleanedUp(tool, directory);
    } finally {
      BenchRunner.kill(tool);
    }
  }
}
