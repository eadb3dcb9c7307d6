package io.kodama.feature.attachments;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.uploads.TestUploadPolicy;
import io.kodama.feature.attachments.ResumableUploads.Outcome;
import io.kodama.feature.attachments.UploadStore.Upload;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.folder.FolderBlobStore;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.jobs.TestJobs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what is stored of resumable uploads, and for how long. */
class PostgresUploadStoreIT {

  private final StoreFixture fixture = new StoreFixture();
  private final FileStore files = new FileStore(fixture.database);
  private final UploadStore store = new UploadStore(fixture.database);
  private final FileWorker previews = new FileWorker(List.of());
  private final UserId ann = fixture.user();
  private final RoomId room = fixture.group(List.of(ann));
  private Instant now = NOW;

  @TempDir private Path folder;
  private ResumableUploads uploads;

  @BeforeEach
  void open() throws IOException {
    FolderBlobStore blobStore = new FolderBlobStore(folder);
    FileReceiver receiver =
        new FileReceiver(
            blobStore,
            files,
            new StorageQuotas(
                new StorageUsageStore(fixture.database), () -> TeamConfig.DEFAULT, () -> now),
            TestUploadPolicy.allowingAll(fixture.database),
            previews,
            fixture.ids::incrementAndGet,
            () -> now);
    uploads =
        new ResumableUploads(
            blobStore,
            blobStore.parts(),
            store,
            files,
            receiver,
            fixture.ids::incrementAndGet,
            () -> now);
  }

  @AfterEach
  void close() {

    previews.close();
    fixture.close();
  }

  private Upload begin(long length) {
    if (uploads.create(room, ann, length, "") instanceof Outcome.InProgress(Upload upload)) {
      return upload;
    }
    throw new AssertionError("it was refused");
  }

  private static InputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  private long received(Upload upload) {
    return uploads.find(upload.uploadId(), room, ann).orElseThrow().received();
  }

  private long storedPartCount() throws IOException {
    try (Stream<Path> all = Files.walk(folder.resolve("uploads"))) {
      return all.filter(Files::isRegularFile).count();
    }
  }

  /** Returns a stream that yields one byte per read, and runs the action before each read. */
  private static InputStream byteByByte(String text, Runnable before) {
    InputStream all = bytes(text);
    return new InputStream() {
      @Override
      public int read() throws IOException {
        return all.read();
      }

      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        before.run();
        return all.read(buffer, offset, 1);
      }
    };
  }

  @Test
  void shouldPersistProgressDuringSlowRequest() throws IOException {
    Upload upload = begin(9);
    long[] lastReceived = new long[1];

    uploads.append(
        upload,
        0,
        byteByByte(
            "abcdef",
            () -> {
              now = now.plusSeconds(1);
              lastReceived[0] = received(upload);
            }));

    assertThat(lastReceived[0]).as("before the request ended").isBetween(3L, 6L);
    assertThat(received(upload)).isEqualTo(6);
  }

  @Test
  void shouldDiscardRequestSupersededByAnotherServer() throws IOException {
    Upload upload = begin(3);

    Outcome outcome =
        uploads.append(
            upload, 0, byteByByte("abc", () -> store.acquireFencingToken(upload.uploadId())));

    assertThat(outcome).isEqualTo(new Outcome.Superseded());
    assertThat(received(upload)).isZero();
    assertThat(uploads.append(upload, 0, bytes("abc"))).isInstanceOf(Outcome.Complete.class);
    assertThat(storedPartCount()).isZero();
  }

  @Test
  void shouldExpireUploadAfterOneIdleDay() throws IOException {
    Upload upload = begin(9);
    now = now.plus(Duration.ofHours(20));
    uploads.append(upload, 0, bytes("abc"));
    now = now.plus(Duration.ofHours(20));
    uploads.deleteExpired(TestJobs.unguarded());
    assertThat(received(upload)).isEqualTo(3);

    now = now.plus(Duration.ofHours(4));
    assertThat(uploads.find(upload.uploadId(), room, ann)).isEmpty();
    assertThat(uploads.append(upload, 3, bytes("def"))).isEqualTo(new Outcome.NotFound());
    uploads.deleteExpired(TestJobs.unguarded());

    assertThat(storedPartCount()).isZero();
    assertThat(store.listExpired(now, 10)).isEmpty();
  }

  @Test
  void shouldEvictOldestUploadAboveLimit() {
    Upload first = begin(9);
    List<Upload> later =
        Stream.generate(
                () -> {
                  now = now.plusSeconds(1);
                  return begin(9);
                })
            .limit(UploadStore.MAX_UPLOADS_PER_USER)
            .toList();

    assertThat(uploads.find(first.uploadId(), room, ann)).isEmpty();
    assertThat(received(later.getFirst())).isZero();
  }
}
