package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.importexport.ImportExportService.NoSpaceException;
import io.kodama.feature.importexport.ImportRunStore.ImportRun;
import io.kodama.feature.importexport.ImportRunStore.State;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.TestJobs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the import queue and its uploads. */
class ImportQueueTest {

  private final Map<Long, ImportRun> stored = new ConcurrentHashMap<>();
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final JobRunner jobs = TestJobs.running(now::get);
  private final ImportQueue queue =
      new ImportQueue(run -> stored.put(run.id(), run), now::get, jobs);

  @TempDir private Path directory;

  @AfterEach
  void stopJobs() {
    jobs.close();
  }

  private ImportUpload upload(String name) throws IOException {
    return ImportUpload.receive(
        new ByteArrayInputStream(new byte[] {1}), 1, name, directory, () -> Long.MAX_VALUE);
  }

  private ImportRun run(long id) {
    return Objects.requireNonNull(stored.get(id));
  }

  private void awaitEnd(long id, State state) {
    await().until(() -> run(id).state() == state);
    await().untilAsserted(() -> assertThat(directory).isEmptyDirectory());
  }

  @Test
  void shouldStoreHeartbeatsOfQueuedAndSilentImports() throws IOException {
    CompletableFuture<String> first = new CompletableFuture<>();
    queue.submit(1, upload("first"), (_, _) -> first.join());
    queue.submit(2, upload("second"), (_, _) -> "{\"second\":1}");

    Instant later = Instant.EPOCH.plus(Duration.ofHours(1));
    now.set(later);
    TestJobs.run(jobs.find("import-heartbeat").orElseThrow());

    await().until(() -> run(1).updatedAt().equals(later) && run(2).updatedAt().equals(later));
    assertThat(run(2).state()).isEqualTo(State.RUNNING);
    assertThat(run(2).told()).isEqualTo(ImportQueue.WAITING);
    first.complete("{}");
    awaitEnd(2, State.DONE);
    assertThat(run(2).report()).isEqualTo("{\"second\":1}");
  }

  @Test
  void shouldFailAnImportThatThrowsAnErrorAndRunTheNext() throws IOException {
    queue.submit(
        1,
        upload("deep"),
        (_, _) -> {
          throw new StackOverflowError();
        });
    queue.submit(2, upload("next"), (_, _) -> "{}");

    awaitEnd(2, State.DONE);
    assertThat(run(1).state()).isEqualTo(State.FAILED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "é", "桜", "𠮷", "/"})
  void shouldStoreUploadWithNameOfAnyLength(String character) throws IOException {
    for (int length : new int[] {0, 1, 90, 251, 252}) {
      String name = character.repeat(length) + ".zip";
      try (ImportUpload upload = upload(name)) {
        assertThat(upload.file()).hasSize(1).hasExtension("zip");
      }
      assertThat(ImportUpload.fileName(name).getBytes(StandardCharsets.UTF_8))
          .hasSizeLessThanOrEqualTo(255);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "..", " "})
  void shouldReplaceInvalidFileName(String name) {
    assertThat(ImportUpload.fileName(name)).isEqualTo("export");
  }

  @Test
  void shouldRejectDeclaredSizeThatExceedsFreeSpace() {
    long free = ImportUpload.RESERVE_BYTES + 100;

    assertThatThrownBy(
            () ->
                ImportUpload.receive(
                    InputStream.nullInputStream(), 101, "x", directory, () -> free))
        .isInstanceOf(NoSpaceException.class);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void shouldStopAnUploadOfUnknownSizeWhenTheDiskFills() {
    ByteArrayInputStream body = new ByteArrayInputStream(new byte[20 << 20]);

    assertThatThrownBy(
            () ->
                ImportUpload.receive(
                    body,
                    -1,
                    "x",
                    directory,
                    () -> ImportUpload.RESERVE_BYTES + body.available() - (15 << 20)))
        .isInstanceOf(NoSpaceException.class);
    assertThat(body.available()).isPositive();
    assertThat(directory).isEmptyDirectory();
  }
}
