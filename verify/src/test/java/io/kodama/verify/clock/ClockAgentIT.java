package io.kodama.verify.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shifts and restores the clock of a running JVM. */
@Tag("system")
class ClockAgentIT {

  private static final long HOUR = 3_600_000;

  @TempDir Path folder;

  private Path agent() throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.putValue("Premain-Class", ClockAgent.class.getName());
    attributes.putValue("Can-Retransform-Classes", "true");
    Path jar = folder.resolve("agent.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      for (Class<?> type : List.of(ClockAgent.class, WallClock.class)) {
        String name = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new JarEntry(name));
        out.write(
            java.util.Objects.requireNonNull(
                    ClockAgent.class.getClassLoader().getResourceAsStream(name))
                .readAllBytes());
      }
    }
    return jar;
  }

  private static List<Long> readClocks(Process jvm, BufferedReader output) throws IOException {
    OutputStream out = jvm.getOutputStream();
    out.write('?');
    out.flush();
    return Arrays.stream(output.readLine().split(" ")).map(Long::valueOf).toList();
  }

  @Test
  void shouldShiftWallClocksButNotMonotonicClock() throws Exception {
    Path file = folder.resolve("clock");
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-javaagent:" + agent() + "=" + file,
                "-cp",
                Path.of("target/test-classes").toAbsolutePath().toString(),
                ClockPrinter.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader output = jvm.inputReader()) {
      for (long offset : new long[] {0, HOUR, -HOUR, 0}) {
        Files.writeString(file, offset + "\n");
        await()
            .untilAsserted(
                () -> {
                  List<Long> times = readClocks(jvm, output);
                  long expected = System.currentTimeMillis() + offset;
                  assertThat(times.subList(0, 4))
                      .allSatisfy(time -> assertThat(time).isCloseTo(expected, within(5_000L)));
                });
      }
      long before = readClocks(jvm, output).getLast();
      Files.writeString(file, HOUR + "\n");
      await()
          .until(() -> readClocks(jvm, output).getFirst() > System.currentTimeMillis() + HOUR / 2);
      assertThat(readClocks(jvm, output).getLast() - before).isBetween(0L, HOUR / 2);
    } finally {
      jvm.destroyForcibly();
    }
  }
}
