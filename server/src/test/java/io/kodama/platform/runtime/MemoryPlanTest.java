package io.kodama.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Adds up the memory of each deployment. The heap comes from the real launcher, which reads its
 * limits from a copy of the kernel's files.
 */
class MemoryPlanTest {

  private static final Path DEPLOY = Path.of("../deploy");
  private static final long MIB = 1 << 20;

  @TempDir Path root;

  @BeforeEach
  void install() throws IOException {
    String launcher = Files.readString(DEPLOY.resolve("image/kodama"));
    write("kodama", launcher.replace("/proc/", root + "/proc/").replace("/sys/", root + "/sys/"));
    write("jvm-options", "#!/bin/sh\n");
    write("java/bin/java", "#!/bin/sh\necho \"$@\"\n");
    write("proc/meminfo", "MemTotal: 67108864 kB\n");
    write("proc/self/cgroup", "0::/system.slice/kodama.service\n");
    write("sys/fs/cgroup/system.slice/kodama.service/memory.max", "max\n");
  }

  private void write(String name, String content) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.setPosixFilePermissions(
        Files.writeString(root.resolve(name), content),
        PosixFilePermissions.fromString("rwx------"));
  }

  private static int findNumber(String regex, String text) {
    Matcher match = Pattern.compile(regex).matcher(text);
    assertThat(match.find()).as(regex).isTrue();
    return Integer.parseInt(match.group(1));
  }

  private String launch(String command) throws IOException {
    var builder = new ProcessBuilder("sh", "-c", command).directory(root.toFile());
    try (var output = builder.redirectErrorStream(true).start().getInputStream()) {
      return new String(output.readAllBytes(), UTF_8);
    }
  }

  private static int heapPercent(String options) {
    return findNumber("MaxRAMPercentage=(\\d+)", options);
  }

  private MemoryPlan plan(int limitMib, String command) throws IOException {
    long limit = limitMib * MIB;
    write("sys/fs/cgroup/system.slice/memory.max", limit + "\n");
    String options = launch(command);
    boolean hasDatabase = !options.contains("-Dkodama.no-embedded-database=true");
    return new MemoryPlan(limit, limit * heapPercent(options) / 100, hasDatabase);
  }

  private static void assertWorkersFit(MemoryPlan plan) {
    assertThat(plan.workerCount() * plan.workerBytes())
        .isLessThanOrEqualTo(plan.bytesLeftForWorkers(plan.heapBytes()));
  }

  @ParameterizedTest
  @CsvSource({
    "helm/values.yaml, '(?s)\\napi:.*?limits: .memory: (\\d+)Mi', ./kodama run --roles=api",
    "helm/values-small.yaml, '(?s)\\napi:.*?limits: .memory: (\\d+)Mi', ./kodama run --roles=api",
    "compose/compose.yaml, '(?s)x-kodama:.*?mem_limit: (\\d+)m', KODAMA_ROLES=api ./kodama run"
  })
  void shouldFitAnApiServer(String file, String limit, String command) throws IOException {
    int limitMib = findNumber(limit, Files.readString(DEPLOY.resolve(file)));

    MemoryPlan plan = plan(limitMib, "KODAMA_COMPOSITION=cluster " + command);

    assertWorkersFit(plan);
    assertThat(plan.heapBytes()).isGreaterThan(plan.totalBytes() / 2);
    assertThat(plan.workerHeapBytes()).isGreaterThan(160 * MIB);
  }

  @ParameterizedTest
  @ValueSource(ints = {512, 640, 768, 1024, 1536, 1900, 2048, 4096, 65536})
  void shouldFitThePackageWithItsDatabase(int limitMib) throws IOException {
    MemoryPlan plan = plan(limitMib, "./kodama run");

    assertThat(plan.hasDatabase()).isTrue();
    assertWorkersFit(plan);
    assertThat(plan.heapBytes()).isGreaterThanOrEqualTo(128 * MIB);
    assertThat(plan.databaseBufferBytes()).isBetween(32 * MIB, 192 * MIB);
  }

  @Test
  void shouldReserveMemoryOnlyInProcessesWithFileWorkers() throws IOException {
    write("proc/self/cgroup", "5:cpu:/pod\n4:memory:/pod\n");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", 512 * MIB + "\n");

    assertThat(heapPercent(launch("./kodama run"))).isEqualTo(26);
    assertThat(heapPercent(launch("./kodama import x"))).isEqualTo(26);
    assertThat(heapPercent(launch("./kodama run --roles=gateway"))).isEqualTo(60);
    assertThat(heapPercent(launch("KODAMA_ROLES=worker,push ./kodama run"))).isEqualTo(60);
    assertThat(heapPercent(launch("KODAMA_JAVA_OPTS=-XX:MaxRAM=2g ./kodama run"))).isEqualTo(60);
  }
}
