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
class InterruptIT {

  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir static Path folder;

  private static List<String> arguments(String... flags) {
    List<String> arguments = new ArrayList<>(List.of("connections"));
    arguments.addAll(BenchRun.EMBEDDED);
    arguments.addAll(List.of("--out", folder.resolve("out").toString()));
    arguments.addAll(List.of(flags));
    return arguments;
  }

  private static boolean hasSaid(Path place, String text) throws IOException {
    return Files.readString(place.resolve("output.txt")).contains(text);
  }

  /** Returns whether the server JVM is running, as opposed to a short-lived helper command. */
  private static boolean hasStartedServer(Process tool) {
    return BenchRun.started(tool).stream()
        .anyMatch(process -> process.info().command().orElse("").endsWith("/java"));
  }

  private static void shouldLeaveNothing(Process tool, Path place) throws Exception {
    List<ProcessHandle> started = BenchRun.started(tool);
    assertThat(started).as("what it had started").isNotEmpty();

    tool.destroy(); // SIGTERM; SIGINT runs the same shutdown hook
    assertThat(tool.waitFor(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();

    await().atMost(LONG).until(() -> started.stream().noneMatch(ProcessHandle::isAlive));
    try (Stream<Path> files = Files.list(place)) {
      assertThat(files.filter(file -> file.getFileName().toString().startsWith("kodama-bench-")))
          .isEmpty();
    }
  }

  @Test
  void shouldLeaveNothingWhenTerminatedWhileItRests() throws Exception {
    Path place = Files.createDirectory(folder.resolve("resting"));
    Process tool =
        BenchRun.start(place, arguments("--users", "200", "--processes", "2", "--seconds", "600"));
    try {
      await().atMost(LONG).until(() -> hasSaid(place, "all asked"));
      shouldLeaveNothing(tool, place);
    } finally {
      BenchRun.end(tool);
    }
  }

  @Test
  void shouldLeaveNothingWhenTerminatedWhileItsServerStops() throws Exception {
    Path place = Files.createDirectory(folder.resolve("stopping"));
    Process tool = BenchRun.start(place, arguments("--users", "2", "--seconds", "1"));
    try {
      await()
          .atMost(LONG)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> hasSaid(place, "stopping the server"));
      shouldLeaveNothing(tool, place);
    } finally {
      BenchRun.end(tool);
    }
  }

  @Test
  void shouldLeaveNothingWhenTerminatedWhileItsServerStarts() throws Exception {
    Path place = Files.createDirectory(folder.resolve("starting"));
    Process tool = BenchRun.start(place, arguments("--users", "200", "--seconds", "600"));
    try {
      await().atMost(LONG).until(() -> hasStartedServer(tool));
      shouldLeaveNothing(tool, place);
    } finally {
      BenchRun.end(tool);
    }
  }
}
