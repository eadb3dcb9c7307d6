package io.kodama.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogIT {

  private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

  @TempDir Path logs;

  @Test
  void shouldDetectAHangOnlyAfterAllLogsHaveStoppedGrowing() throws IOException {
    Watchdog watchdog = new Watchdog(ProcessHandle.current(), logs);
    Files.writeString(logs.resolve("first.log"), "started");
    assertThat(watchdog.isHungAfter(TEN_MINUTES)).isFalse();
    assertThat(watchdog.isHungAfter(TEN_MINUTES)).isFalse();

    Files.writeString(logs.resolve("second.log"), "started");

    assertThat(watchdog.isHungAfter(TEN_MINUTES)).isFalse();
    assertThat(watchdog.isHungAfter(TEN_MINUTES)).isFalse();
    assertThat(watchdog.isHungAfter(TEN_MINUTES)).isTrue();
  }

  @Test
  void shouldReportWhereAJvmHangsAndKillTheRun() throws Exception {
    Files.writeString(logs.resolve("tests.log"), "Running HangingIT\n");
    Process run =
        new ProcessBuilder(
                "sh",
                "-c",
                "\"$@\"; exit 0",
                "run",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Hanging.class.getName())
            .start();
    try (BufferedReader output = run.inputReader(UTF_8)) {
      assertThat(output.readLine()).isEqualTo("started");
      ProcessHandle jvm = run.descendants().findAny().orElseThrow();
      ByteArrayOutputStream report = new ByteArrayOutputStream();

      new Watchdog(run.toHandle(), logs).reportAndKill(new PrintStream(report, true, UTF_8));

      assertThat(report.toString(UTF_8)).contains("Running HangingIT", "WatchdogIT$Hanging.main");
      assertThat(logs.resolve("threads-" + jvm.pid() + ".txt")).content().contains("Finalizer");
      assertThat(run.waitFor()).isNotZero();
      assertThat(output.readLine()).as("the JVM has closed its output").isNull();
    } finally {
      run.descendants().forEach(ProcessHandle::destroyForcibly);
      run.destroyForcibly();
    }
  }

  static final class Hanging {
    public static void main(String[] arguments) {
      System.out.println("started");
      new CompletableFuture<Void>().join();
    }
  }
}
