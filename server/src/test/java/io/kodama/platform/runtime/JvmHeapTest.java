package io.kodama.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks in a real JVM, with the launchers' options, that full collections resize the heap. */
class JvmHeapTest {

  /** Prints the capacity of eden in MiB after each collection. */
  static final class Probe {
    private Probe() {}

    static void main() {
      byte[] liveData = new byte[20 << 20];
      try {
        JvmHeap.find().ifPresent(Probe::resize);
      } finally {
        Reference.reachabilityFence(liveData);
      }
    }

    @SuppressWarnings("SystemOut")
    private static void resize(JvmHeap heap) {
      heap.collectAndExpand();
      System.out.println(heap.youngCapacityBytes() >> 20);
      heap.collectAndShrink();
      System.out.println(heap.youngCapacityBytes() >> 20);
    }
  }

  @Test
  void shouldExpandAndShrinkTheYoungGeneration() throws Exception {
    List<Integer> capacities = probe("-XX:+UseSerialGC").lines().map(Integer::valueOf).toList();

    assertThat(capacities).hasSize(2);
    assertThat(capacities.getFirst()).isGreaterThanOrEqualTo(48);
    assertThat(capacities.getLast()).isLessThanOrEqualTo(16);
  }

  @Test
  void shouldLeaveOtherCollectorsAlone() throws Exception {
    assertThat(probe("-XX:+UseParallelGC")).isEmpty();
  }

  @Test
  void shouldShrinkTheHeapOfG1() throws Exception {
    assertThat(Integer.valueOf(probe("-XX:+UseG1GC").lines().toList().getLast()))
        .isLessThanOrEqualTo(16);
  }

  private static String probe(String collector) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(output(List.of("../deploy/image/jvm-options", "run", collector)).split("\\s+")));
    command.addAll(
        List.of(
            collector,
            "-Xmx512m",
            "-cp",
            System.getProperty("java.class.path"),
            Probe.class.getName()));
    return output(command);
  }

  private static String output(List<String> command) throws Exception {
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(text).isZero();
    return text;
  }
}
