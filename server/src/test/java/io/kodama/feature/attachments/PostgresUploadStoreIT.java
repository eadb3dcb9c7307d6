package io.kodama.feature.attachments;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.attachments.UploadStore.Upload;
import io.kodama.feature.attachments.Uploads.Outcome;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.folder.FolderVault;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.image.Previews;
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
  private final Previews previews = new Previews(List.of());
  private final UserId ann = fixture.user();
  private final RoomId room = fixture.group(List.of(ann));
  private Instant now = NOW;

  @TempDir private Path folder;
  private Uploads uploads;

  @BeforeEach
  void open() throws IOException {
    FolderVault vault = new FolderVault(folder);
    Receiver receiver =
        new Receiver(
            vault,
            files,
            new Quotas(new FileFigureStore(fixture.database), () -> TeamConfig.DEFAULT, () -> now),
            previews,
            fixture.ids::incrementAndGet,
            () -> now);
    uploads =
        new Uploads(
            vault, vault.parts(), store, files, receiver, fixture.ids::incrementAndGet, () -> now);
  }

  @AfterEach
  void close() {
    uploads.close();
    previews.close();
    fixture.close();
  }

  private Upload begin(long length) {
    if (uploads.begin(room, ann, length, "") instanceof Outcome.Begun(Upload upload)) {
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

  private long kept() throws IOException {
    try (Stream<Path> all = Files.walk(folder.resolve("uploads"))) {
      return all.filter(Files::isRegularFile).count();
    }
  }

  /** Returns a stream that yields one byte per read, and runs the action before each read. */
  private static InputStream letters(String text, Runnable before) {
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
  void shouldKeepWhatIsSecondsOldWhileMoreIsOnItsWay() throws IOException {
    Upload upload = begin(9);
    long[] most = new long[1];

    uploads.append(
        upload,
        0,
        letters(
            "abcdef",
            () -> {
              now = now.plusSeconds(1);
              most[0] = received(upload);
            }));

    assertThat(most[0]).as("before the request ended").isBetween(3L, 6L);
    assertThat(received(upload)).isEqualTo(6);
  }

  @Test
  void shouldAddNothingForARequestThatAnotherServerHasOvertaken() throws IOException {
    Upload upload = begin(3);

    Outcome outcome =
        uploads.append(upload, 0, letters("abc", () -> store.takeTurn(upload.uploadId())));

    assertThat(outcome).isEqualTo(new Outcome.Overtaken());
    assertThat(received(upload)).isZero();
    assertThat(uploads.append(upload, 0, bytes("abc"))).isInstanceOf(Outcome.Complete.class);
    assertThat(kept()).isZero();
  }

  @Test
  void shouldForgetAfterADayWithoutMore() throws IOException {
    Upload upload = begin(9);
    now = now.plus(Duration.ofHours(20));
    uploads.append(upload, 0, bytes("abc"));
    now = now.plus(Duration.ofHours(20));
    uploads.removeExpired();
    assertThat(received(upload)).isEqualTo(3);

    now = now.plus(Duration.ofHours(4));
    assertThat(uploads.find(upload.uploadId(), room, ann)).isEmpty();
    assertThat(uploads.append(upload, 3, bytes("def"))).isEqualTo(new Outcome.Absent());
    uploads.removeExpired();

    assertThat(kept()).isZero();
    assertThat(store.expired(now, 10)).isEmpty();
  }

  @Test
  void shouldForgetTheOldestOfWhoBeginsWithoutEnd() {
    Upload first = begin(9);
    List<Upload> later =
        Stream.generate(
                () -> {
                  now = now.plusSeconds(1);
                  return begin(9);
                })
            .limit(UploadStore.MOST)
            .toList();

    assertThat(uploads.find(first.uploadId(), room, ann)).isEmpty();
    assertThat(received(later.getFirst())).isZero();
  }
}
