package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.platform.runtime.FileTree;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class SearchCommandIT {

  @TempDir private Path data;
  private final StringWriter output = new StringWriter();

  private int rebuild() {
    output.getBuffer().setLength(0);
    PrintWriter writer = new PrintWriter(output);
    return Main.commandLine(List.of(SearchCommand.class))
        .setOut(writer)
        .setErr(writer)
        .execute("search", "rebuild", "--data", data.toString());
  }

  /** Wakes the job that confirms the request, which otherwise runs every five seconds. */
  private int rebuild(Server server) {
    var job = TestServers.jobs(server).find("search-index-maintenance").orElseThrow();
    var status = CompletableFuture.supplyAsync(this::rebuild, Thread::startVirtualThread);
    Awaitility.await()
        .pollInterval(Duration.ofMillis(200))
        .until(
            () -> {
              job.wake();
              return status.isDone();
            });
    return status.join();
  }

  @Test
  void shouldFailUnlessTheIndexCanBeRebuilt() throws Exception {
    Path search = TestServers.initDataDirectory(data).resolve("search");
    FileTree.delete(search);
    Files.createFile(search);
    assertThat(rebuild()).as("stopped").isEqualTo(1);
    assertThat(output.toString()).contains("search.dir");

    try (Server server = Server.start(TestServers.config(data, Map.of()))) {
      assertThat(rebuild(server)).as("running").isEqualTo(1);
      assertThat(output.toString()).contains("search.dir");

      Files.delete(search);
      assertThat(rebuild(server)).isZero();
    }
    assertThat(search).isDirectoryRecursivelyContaining("glob:**/lucene-5-*");
  }
}
