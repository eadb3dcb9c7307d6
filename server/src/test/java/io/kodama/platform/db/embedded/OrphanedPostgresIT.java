package io.kodama.platform.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.postgres.EmbeddedPostgresCrashIT;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests leftover processes other than a running PostgreSQL. {@link EmbeddedPostgresCrashIT} covers
 * the other cases.
 */
class OrphanedPostgresIT {

  @TempDir private Path folder;
  private Path data;
  private final List<Process> parents = new ArrayList<>();

  @BeforeEach
  void createDataDirectory() throws IOException {
    data = Files.createDirectory(folder.resolve("data"));
  }

  @AfterEach
  void killProcesses() {
    for (Process parent : parents) {
      parent.descendants().forEach(ProcessHandle::destroyForcibly);
      parent.destroyForcibly();
    }
  }

  @Test
  void shouldNotMistakeZombieForServer() throws Exception {
    // Before its child exits, the shell execs a program that never reaps it.
    long zombie = pidFrom("sleep 600 & echo $!; exec sleep 600");
    Process parent = parents.getLast();
    await()
        .until(
            () -> parent.info().arguments().map(List::of).orElse(List.of()).equals(List.of("600")));
    ProcessHandle.of(zombie).orElseThrow().destroyForcibly();
    await()
        .untilAsserted(
            () -> assertThat(SystemProcess.of(zombie).orElseThrow().isRunning()).isFalse());

    assertThat(pidFileAfterEnd(zombie)).doesNotExist();
  }

  @Test
  void shouldNotStopPostgresOfAnotherDirectory() throws Exception {
    Files.copy(
        Path.of("/bin/sleep"), folder.resolve("postgres"), StandardCopyOption.COPY_ATTRIBUTES);
    long other = pidFrom("./postgres 60 & echo $!; wait");
    SystemProcess process = SystemProcess.of(other).orElseThrow();
    await().until(() -> process.locationRelativeTo(folder) == SystemProcess.Location.HERE);

    assertThat(pidFileAfterEnd(other)).doesNotExist();
    assertThat(process.isRunning()).isTrue();
  }

  @Test
  void shouldStopInitdbOfThisDirectoryOnly() throws Exception {
    SystemProcess orphan = startBlockedInitdb(data);
    SystemProcess other = startBlockedInitdb(folder.resolve("data2"));

    OrphanedPostgres.terminate(data);

    assertThat(orphan.isRunning()).isFalse();
    assertThat(other.isRunning()).isTrue();
  }

  /** Starts a process with the arguments of {@code initdb} that runs until it is stopped. */
  private SystemProcess startBlockedInitdb(Path directory) throws IOException {
    String arguments = Initdb.dataArgument(directory) + " --locale=C";
    long pid = pidFrom("exec sh -c 'echo $$; read -r _' initdb " + arguments);
    return SystemProcess.of(pid).orElseThrow();
  }

  private Path pidFileAfterEnd(long pid) throws IOException {
    Path file = Files.writeString(data.resolve("postmaster.pid"), pid + "\n" + data + "\n");
    OrphanedPostgres.terminate(data);
    return file;
  }

  private long pidFrom(String script) throws IOException {
    Process parent = new ProcessBuilder("sh", "-c", script).directory(folder.toFile()).start();
    parents.add(parent);
    BufferedReader out = parent.inputReader();
    return Long.parseLong(out.readLine().strip());
  }
}
