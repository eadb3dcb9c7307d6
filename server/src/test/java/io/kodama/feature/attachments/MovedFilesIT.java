package io.kodama.feature.attachments;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.feature.attachments.Mover.Tally;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.TwoPlaces;
import io.kodama.platform.blob.folder.FolderVault;
import io.kodama.platform.blob.s3.S3Vault;
import io.kodama.platform.blob.s3.TestStore;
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
class MovedFilesIT {

  private final StoreFixture fixture = new StoreFixture();
  private final FileStore files = new FileStore(fixture.database);
  private final UserId ann = fixture.user();
  private final RoomId room = fixture.group(List.of(ann));

  @TempDir private Path temporary;
  private FolderVault folder;
  private S3Vault store;

  @BeforeEach
  void open() throws IOException {
    folder = new FolderVault(temporary.resolve("files"));
    store =
        new S3Vault(
            TestStore.at(
                TestStore.port(), UUID.randomUUID().toString(), temporary.resolve("drafts")),
            new Metrics(),
            InstantSource.system());
  }

  @AfterEach
  void close() {
    store.close();
    fixture.close();
  }

  private FileId sent(FileVault vault, String said, String kept) throws Exception {
    FileId id = new FileId(fixture.ids.incrementAndGet());
    Attachment file =
        new Attachment(id, "a.png", "image/png", kept.length(), null, null, List.of(360));
    byte[] sum = MessageDigest.getInstance("SHA-256").digest(said.getBytes(StandardCharsets.UTF_8));
    files.expect(id);
    files.add(new NewFile(file, room, ann, ByteBuffer.wrap(sum), NOW));
    vault.keepPreview(id, 360, Files.writeString(vault.newDraft(), "small"));
    vault.keep(id, Files.writeString(vault.newDraft(), kept));
    return id;
  }

  @Test
  void shouldMoveInStepsAndRemoveNothingUntilTold() throws Exception {
    FileId one = sent(folder, "one", "one");
    FileId two = sent(folder, "two", "two");
    Mover mover = new Mover(folder, store, files);

    assertThat(mover.move(false, tally -> {})).isEqualTo(new Tally(2, 2, 0, 2, 0, 0));
    assertThat(folder.find(one)).isPresent();
    FileId later = sent(folder, "later", "later");
    assertThat(mover.move(false, tally -> {})).isEqualTo(new Tally(3, 1, 0, 3, 0, 0));

    assertThat(mover.move(true, tally -> {})).isEqualTo(new Tally(3, 0, 3, 0, 0, 0));

    assertThat(folder.isEmpty()).isTrue();
    for (FileId file : List.of(one, two, later)) {
      assertThat(store.find(file)).isPresent();
      assertThat(store.findPreview(file, 360)).isPresent();
    }
    assertThat(mover.move(true, tally -> {})).isEqualTo(new Tally(3, 0, 0, 0, 0, 0));
    assertThat(new Mover(store, folder, files).move(true, tally -> {}).removed()).isEqualTo(3);
    assertThat(folder.findPreview(two, 360)).isPresent();
    assertThat(store.find(two)).isEmpty();
  }

  @Test
  void shouldLeaveWhatIsNotAsItWasSent() throws Exception {
    FileId damaged = sent(folder, "sent", "kept");
    FileId lost = sent(folder, "lost", "lost");
    folder.remove(lost);
    FileId copiedBadly = sent(folder, "good", "good");
    store.keep(copiedBadly, Files.writeString(store.newDraft(), "evil"));

    Tally tally = new Mover(folder, store, files).move(true, seen -> {});

    assertThat(tally).isEqualTo(new Tally(3, 1, 1, 0, 1, 1));
    assertThat(folder.find(damaged)).isPresent();
    assertThat(store.find(damaged)).isEmpty();
    try (var in = store.find(copiedBadly).orElseThrow().read(0, 4)) {
      assertThat(in.readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo("good");
    }
  }

  @Test
  void shouldBeFoundAtEitherPlaceMeanwhile() throws Exception {
    FileId old = sent(folder, "old", "old");
    TwoPlaces both = new TwoPlaces(store, folder);
    FileId recent = sent(both, "new", "new");

    assertThat(both.find(old)).isPresent();
    assertThat(both.find(recent)).isPresent();
    assertThat(folder.find(recent)).isEmpty();

    both.remove(old);
    both.remove(recent);
    assertThat(both.find(old)).isEmpty();
    assertThat(both.findPreview(recent, 360)).isEmpty();
  }
}
