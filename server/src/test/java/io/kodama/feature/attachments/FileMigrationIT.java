package io.kodama.feature.attachments;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.attachments.BlobMigrator.Totals;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.MessageExtras;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.FallbackBlobStore;
import io.kodama.platform.blob.folder.FolderBlobStore;
import io.kodama.platform.blob.s3.S3BlobStore;
import io.kodama.platform.blob.s3.TestS3Server;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests migrating files between a directory and an S3 store. */
@Tag("system")
class FileMigrationIT {

  private final StoreFixture fixture = new StoreFixture();
  private final FileStore files = new FileStore(fixture.database);
  private final UserId ann = fixture.user();
  private final RoomId room = fixture.group(List.of(ann));

  @TempDir private Path temporary;
  private FolderBlobStore folder;
  private S3BlobStore store;

  @BeforeEach
  void open() throws IOException {
    folder = new FolderBlobStore(temporary.resolve("files"));
    store =
        new S3BlobStore(
            TestS3Server.config(
                TestS3Server.port(), UUID.randomUUID().toString(), temporary.resolve("drafts")),
            new Metrics(),
            InstantSource.system());
  }

  @AfterEach
  void close() {
    store.close();
    fixture.close();
  }

  private FileId upload(BlobStore blobStore, String said, String kept) throws Exception {
    FileId id = new FileId(fixture.ids.incrementAndGet());
    Attachment file =
        new Attachment(id, "a.png", "image/png", kept.length(), null, null, List.of(360));
    byte[] sum = MessageDigest.getInstance("SHA-256").digest(said.getBytes(StandardCharsets.UTF_8));
    files.registerPending(id);
    files.add(new NewFile(file, room, ann, ByteBuffer.wrap(sum), NOW));
    blobStore.putThumbnail(id, 360, Files.writeString(blobStore.createTempFile(), "small"));
    blobStore.put(id, Files.writeString(blobStore.createTempFile(), kept));
    return id;
  }

  @Test
  void shouldCopyIncrementallyAndDeleteOnlyOnRequest() throws Exception {
    FileId one = upload(folder, "one", "one");
    FileId two = upload(folder, "two", "two");
    BlobMigrator migrator = new BlobMigrator(folder, store, files);

    assertThat(migrator.migrate(false, counts -> {})).isEqualTo(new Totals(2, 2, 0, 2, 0, 0));
    assertThat(folder.find(one)).isPresent();
    FileId later = upload(folder, "later", "later");
    assertThat(migrator.migrate(false, counts -> {})).isEqualTo(new Totals(3, 1, 0, 3, 0, 0));

    assertThat(migrator.migrate(true, counts -> {})).isEqualTo(new Totals(3, 0, 3, 0, 0, 0));

    assertThat(folder.isEmpty()).isTrue();
    for (FileId file : List.of(one, two, later)) {
      assertThat(store.find(file)).isPresent();
      assertThat(store.findThumbnail(file, 360)).isPresent();
    }
    assertThat(migrator.migrate(true, counts -> {})).isEqualTo(new Totals(3, 0, 0, 0, 0, 0));
    assertThat(new BlobMigrator(store, folder, files).migrate(true, counts -> {}).removed())
        .isEqualTo(3);
    assertThat(folder.findThumbnail(two, 360)).isPresent();
    assertThat(store.find(two)).isEmpty();
  }

  @Test
  void shouldSkipDamagedFilesAndRepairBadCopies() throws Exception {
    FileId damaged = upload(folder, "sent", "kept");
    FileId lost = upload(folder, "lost", "lost");
    folder.delete(lost);
    FileId copiedBadly = upload(folder, "good", "good");
    store.put(copiedBadly, Files.writeString(store.createTempFile(), "evil"));

    Totals counts = new BlobMigrator(folder, store, files).migrate(true, seen -> {});

    assertThat(counts).isEqualTo(new Totals(3, 1, 1, 0, 1, 1));
    assertThat(folder.find(damaged)).isPresent();
    assertThat(store.find(damaged)).isEmpty();
    try (var in = store.find(copiedBadly).orElseThrow().read(0, 4)) {
      assertThat(in.readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo("good");
    }
  }

  @Test
  void shouldFindFilesInEitherStoreDuringMigration() throws Exception {
    FileId old = upload(folder, "old", "old");
    FallbackBlobStore both = new FallbackBlobStore(store, folder);
    FileId recent = upload(both, "new", "new");

    assertThat(both.find(old)).isPresent();
    assertThat(both.find(recent)).isPresent();
    assertThat(folder.find(recent)).isEmpty();

    both.delete(old);
    both.delete(recent);
    assertThat(both.find(old)).isEmpty();
    assertThat(both.findThumbnail(recent, 360)).isEmpty();
  }

  @Test
  void shouldMoveSharedBlobOnceAfterItsSourceIsDeleted() throws Exception {
    FileId file = upload(folder, "one", "one");
    Draft source = new DraftBuilder(room, ann, "a", NOW).fileIds(List.of(file)).build();
    fixture.messages.append(List.of(source));
    MessageExtras forward =
        MessageExtras.NONE.withForwarded(
            fixture.messages.readForForward(ann, room, 1).orElseThrow());
    for (int i = 0; i < 2; i++) {
      fixture.messages.append(List.of(StoreFixture.draft(room, ann, "a").asImported(forward)));
    }
    fixture.changes.apply(
        List.of(new ChangeRequest(room, 1, ann, new Change.Delete(), false, NOW, NOW)));

    assertThat(files.count()).isOne();
    assertThat(new BlobMigrator(folder, store, files).migrate(true, counts -> {}))
        .isEqualTo(new Totals(1, 1, 1, 0, 0, 0));

    FileId copy = files.listByRoom(room, null, 1).items().getFirst().file().fileId();
    assertThat(new SharedBlobStore(store, files).find(copy)).isPresent();
    assertThat(new SharedBlobStore(store, files).findThumbnail(copy, 360)).isPresent();
  }
}
