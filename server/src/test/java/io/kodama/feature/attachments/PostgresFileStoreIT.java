package io.kodama.feature.attachments;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.uploads.TestUploadPolicy;
import io.kodama.feature.attachments.FileReceiver.IncomingFile;
import io.kodama.feature.attachments.FileStore.DeleteResult;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.folder.FolderBlobStore;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.jobs.TestJobs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how long unattached and removed files are retained. */
class PostgresFileStoreIT {

  private final StoreFixture store = new StoreFixture();
  private final FileStore files = new FileStore(store.database);
  private final UserId ann = store.user();
  private final RoomId room = store.group(List.of(ann));

  @TempDir private Path folder;
  private FolderBlobStore blobStore;

  @BeforeEach
  void open() throws IOException {
    blobStore = new FolderBlobStore(folder);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private FileId upload() throws IOException {
    FileId id = new FileId(store.ids.incrementAndGet());
    Attachment file = new Attachment(id, "plan.txt", "text/plain", 4, null, null, List.of());
    files.registerPending(id);
    blobStore.put(id, Files.writeString(blobStore.createTempFile(), "plan"));
    files.add(new NewFile(file, room, ann, ByteBuffer.allocate(32), NOW));
    return id;
  }

  private void removeAt(Instant time) {
    removeAt(time, Duration.ZERO);
  }

  private void removeAt(Instant time, Duration ttl) {
    FileCleaner remover = new FileCleaner(blobStore, files, TestJobs.unguarded(), () -> time, ttl);
    remover.runOnce();
  }

  private boolean isAttachable(FileId file, Instant time) {
    return store.messages.areFilesAttachable(
        room, ann, List.of(file), time.minus(Attachment.MAX_UNATTACHED_AGE));
  }

  @Test
  void shouldKeepFileForAckedMessageAwaitingWorker() throws IOException {
    FileId file = upload();
    Instant acked = NOW.plus(Attachment.MAX_UNATTACHED_AGE).minusSeconds(1);
    assertThat(isAttachable(file, acked)).isTrue();

    removeAt(acked.plus(Duration.ofHours(20)));

    Draft draft = new DraftBuilder(room, ann, "x", acked).fileIds(List.of(file)).build();
    Message message = StoreFixture.stored(store.messages.append(List.of(draft)).getFirst());
    assertThat(message.files()).extracting(Attachment::fileId).containsExactly(file);
    assertThat(blobStore.find(file)).isPresent();
  }

  @Test
  void shouldDeleteFileThatWasNeverAttached() throws IOException {
    FileId file = upload();
    assertThat(isAttachable(file, NOW.plus(Attachment.MAX_UNATTACHED_AGE))).isFalse();

    removeAt(NOW.plus(Duration.ofDays(3)));

    assertThat(files.find(file, ann)).isEmpty();
    assertThat(blobStore.find(file)).isEmpty();
  }

  /**
   * An earlier database backup still references the file, and the files are copied after the
   * database.
   */
  @Test
  void shouldDelayDeletingBytesOfRemovedFile() throws IOException {
    FileId file = upload();
    assertThat(files.delete(file, ann)).isEqualTo(DeleteResult.DONE);

    removeAt(NOW, Duration.ofMinutes(1));
    assertThat(files.find(file, ann)).isEmpty();
    assertThat(blobStore.find(file)).isPresent();

    removeAt(NOW, Duration.ZERO);
    assertThat(blobStore.find(file)).isEmpty();
  }

  /** Simulates a process crash or a disk failure during the upload. */
  @Test
  void shouldLeaveNoAttachableFileWhenStoringBytesFails() throws IOException {
    FileId next = new FileId(store.ids.get() + 1);
    Files.createFile(folder.resolve("%02x".formatted(next.value() % 256)));
    try (FileWorker previews = new FileWorker(List.of())) {
      StorageQuotas quotas =
          new StorageQuotas(
              new StorageUsageStore(store.database), () -> TeamConfig.DEFAULT, () -> NOW);
      FileReceiver receiver =
          new FileReceiver(
              blobStore,
              files,
              quotas,
              TestUploadPolicy.allowingAll(store.database),
              previews,
              store.ids::incrementAndGet,
              () -> NOW);
      IncomingFile plan =
          new IncomingFile(room, ann, "plan.txt", 4, new ByteArrayInputStream(new byte[4]), null);

      assertThatThrownBy(() -> receiver.receive(plan, 100)).isInstanceOf(IOException.class);
    }

    assertThat(isAttachable(next, NOW)).isFalse();
  }
}
