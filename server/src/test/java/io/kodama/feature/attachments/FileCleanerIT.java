package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.installation.InstallationIdentityStore;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.folder.FolderBlobStore;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.TestJobs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the cleaner on a restored or copied database. */
class FileCleanerIT {

  private static final FileId UNKNOWN = new FileId(1);
  private static final FileId UNATTACHED = new FileId(2);
  private static final FileId IN_PROGRESS = new FileId(3);

  @Test
  void shouldKeepUploadsThatMayHaveBeenAttachedAfterTheBackup(@TempDir Path folder)
      throws IOException {
    FolderBlobStore blobs = new FolderBlobStore(folder);
    for (FileId id : List.of(UNKNOWN, UNATTACHED, IN_PROGRESS)) {
      blobs.put(id, Files.writeString(blobs.createTempFile(), "plan"));
    }
    Instant restoredAt = StoreFixture.NOW.plus(Duration.ofDays(30));
    try (StoreFixture store = new StoreFixture()) {
      FileCleaner cleaner =
          new FileCleaner(
              blobs, store.files(), TestJobs.unguarded(), () -> restoredAt, Duration.ZERO);
      UserId ann = store.user();
      Attachment file =
          new Attachment(UNATTACHED, "plan.txt", "text/plain", 4, null, null, List.of());
      store.files().registerPending(UNATTACHED);
      store
          .files()
          .add(
              new FileStore.NewFile(
                  file, store.group(List.of(ann)), ann, ByteBuffer.allocate(32), StoreFixture.NOW));
      store.files().registerPending(IN_PROGRESS);

      for (int days : List.of(30, 6)) {
        advance(store, days);
        cleaner.poll();
        assertThat(blobs.find(UNATTACHED)).isPresent();
        assertThat(blobs.find(IN_PROGRESS)).isPresent();
      }

      advance(store, 2);
      cleaner.poll();
      assertThat(blobs.find(UNATTACHED)).isEmpty();
      assertThat(blobs.find(IN_PROGRESS)).isEmpty();
      assertThat(blobs.find(UNKNOWN)).isPresent();
    }
  }

  @Test
  void shouldKeepTheOriginalsBlobsInACopyUntilTheyAreClaimed(@TempDir Path folder)
      throws IOException {
    FolderBlobStore blobs = new FolderBlobStore(folder);
    try (StoreFixture store = new StoreFixture()) {
      InstallationIdentityStore identity = new InstallationIdentityStore(store.database);
      identity.assignNewId(10);

      assertThat(survivesCleanup(store, blobs, new FileId(10))).isTrue();
      assertThat(survivesCleanup(store, blobs, new FileId(11))).isFalse();
      identity.claimFiles();
      assertThat(survivesCleanup(store, blobs, new FileId(9))).isFalse();
      identity.restoreOriginalId();
    }
  }

  private static boolean survivesCleanup(StoreFixture store, FolderBlobStore blobs, FileId id)
      throws IOException {
    blobs.put(id, Files.writeString(blobs.createTempFile(), "plan"));
    store.files().registerPending(id);
    advance(store, 30);
    new FileCleaner(
            blobs, store.files(), TestJobs.unguarded(), () -> StoreFixture.NOW, Duration.ZERO)
        .runOnce();
    return blobs.find(id).isPresent();
  }

  private static void advance(StoreFixture store, int days) {
    store
        .database
        .query(
            Sql.parse(
                "UPDATE removed_files SET removed_at = removed_at - :days * interval '1 day'"))
        .set("days", days)
        .update();
  }
}
