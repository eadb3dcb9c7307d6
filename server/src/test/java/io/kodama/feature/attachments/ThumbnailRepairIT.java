package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.uploads.TestUploadPolicy;
import io.kodama.model.Attachment;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.folder.FolderBlobStore;
import io.kodama.platform.blob.s3.S3BlobStore;
import io.kodama.platform.blob.s3.S3Config;
import io.kodama.platform.blob.s3.TestS3Server;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.db.Sql;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.telemetry.Metrics;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests retries and regeneration with the real thumbnail process. */
@Tag("system")
class ThumbnailRepairIT {

  @AutoClose
  private static final FileWorker WORKING = new FileWorker(List.of(), Duration.ofMinutes(1));

  @AutoClose private static final FileWorker TIMING_OUT = new FileWorker(List.of(), Duration.ZERO);

  @AutoClose private final StoreFixture store = new StoreFixture();
  private final ThumbnailJobStore jobs = new ThumbnailJobStore(store.database);
  private final UserId ann = store.user();
  private final RoomId room = store.group(List.of(ann));
  private final List<RoomSignal> signals = new CopyOnWriteArrayList<>();
  private final List<String> skipped = new CopyOnWriteArrayList<>();
  private Instant now = StoreFixture.NOW;
  private BlobStore blobs;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    blobs = new FolderBlobStore(folder);
  }

  private FileReceiver receiver(FileWorker generator) {
    var quotas =
        new StorageQuotas(
            new StorageUsageStore(store.database), () -> TeamConfig.DEFAULT, () -> now);
    return new FileReceiver(
        blobs,
        store.files(),
        quotas,
        TestUploadPolicy.allowingAll(store.database),
        generator,
        store::newId,
        () -> now);
  }

  private Attachment upload(FileWorker generator) throws IOException {
    var png = new ByteArrayInputStream(FilesIT.createImage(400, 300));
    var incoming = new FileReceiver.IncomingFile(room, ann, "a.png", -1, png, null);
    return ((FileReceiver.Outcome.Stored) receiver(generator).receive(incoming, 1 << 20)).file();
  }

  private void send(Attachment file) {
    store.messages.append(
        List.of(new DraftBuilder(room, ann, "photo", now).fileIds(List.of(file.fileId())).build()));
  }

  private void retry(FileWorker generator) {
    now = now.plus(ThumbnailQueue.DELAYS.getLast());
    var queue =
        new ThumbnailQueue(
            jobs,
            new ThumbnailService(blobs, generator),
            store.changes,
            signals::add,
            skipped::add,
            () -> now);
    TestJobs.run(
        TestJobs.manual(new Metrics(), () -> now)
            .process(ThumbnailQueue.JOB, store.database, queue));
  }

  private byte[] download(Attachment file, FileWorker generator) throws IOException {
    Blob blob = receiver(generator).thumbnails().find(file, 360).orElseThrow();
    try (InputStream in = blob.read(0, blob.size())) {
      return in.readAllBytes();
    }
  }

  private void overwrite(Attachment file, byte[] thumbnail) throws IOException {
    blobs.putThumbnail(file.fileId(), 360, Files.write(blobs.createTempFile(), thumbnail));
  }

  @Test
  void shouldAddLateThumbnailToSentAndUnsentFiles() throws IOException {
    Attachment sent = upload(TIMING_OUT);
    Attachment unsent = upload(TIMING_OUT);
    assertThat(sent.previews()).isEmpty();
    send(sent);

    retry(TIMING_OUT);
    retry(WORKING);
    send(unsent);

    assertThat(store.messages.readRange(room, 1, 2, 2))
        .extracting(message -> message.files().getFirst().previews())
        .containsExactly(List.of(360), List.of(360));
    assertThat(signals).containsExactly(new RoomSignal.MessagesChanged(room, 1));
    assertThat(download(sent, TIMING_OUT)).isNotEmpty();
    assertThat(jobs.backlog().size()).isZero();
  }

  @Test
  void shouldUpdateForwardedCopyButSkipDeletedFiles() throws IOException {
    Attachment forwarded = upload(TIMING_OUT);
    Attachment deleted = upload(TIMING_OUT);
    Attachment copy = upload(TIMING_OUT);
    blobs.delete(copy.fileId());
    store
        .database
        .query(Sql.parse("INSERT INTO file_copies (file_id, blob_id) VALUES (:copy, :blob)"))
        .set("copy", copy.fileId())
        .set("blob", forwarded.fileId())
        .update();
    send(copy);
    store.files().delete(forwarded.fileId(), ann);
    store.files().delete(deleted.fileId(), ann);

    retry(WORKING);

    Attachment updated = store.messages.readRange(room, 1, 1, 1).getFirst().files().getFirst();
    overwrite(forwarded, new byte[0]);
    assertThat(download(updated, WORKING)).isNotEmpty();
    assertThat(blobs.findThumbnail(deleted.fileId(), 360)).isEmpty();
    assertThat(jobs.backlog().size()).isZero();
  }

  @Test
  void shouldGiveUpAfterTheLastRetry() throws IOException {
    Attachment file = upload(TIMING_OUT);
    for (var _ : ThumbnailQueue.DELAYS) {
      assertThat(jobs.backlog().size()).isOne();
      retry(TIMING_OUT);
    }
    assertThat(skipped).containsExactly("file " + file.fileId());
    assertThat(jobs.backlog().size()).isZero();
  }

  @Test
  void shouldRegenerateInADirectory() throws IOException {
    Attachment file = assertRegeneratesDamagedThumbnails();
    Files.delete(((Blob.Local) blobs.findThumbnail(file.fileId(), 360).orElseThrow()).path());
    assertThatThrownBy(() -> download(file, TIMING_OUT)).isInstanceOf(ApiException.class);
    retry(WORKING);

    var withoutChecksum = new ByteArrayOutputStream();
    ImageIO.write(
        ImageIO.read(new ByteArrayInputStream(download(file, TIMING_OUT))),
        "jpeg",
        withoutChecksum);
    overwrite(file, withoutChecksum.toByteArray());
    assertThat(download(file, TIMING_OUT)).isEqualTo(withoutChecksum.toByteArray());
  }

  @Test
  void shouldRegenerateInS3(@TempDir Path drafts) throws IOException {
    S3Config config =
        TestS3Server.config(TestS3Server.port(), UUID.randomUUID().toString(), drafts);
    try (S3BlobStore s3 = new S3BlobStore(config, new Metrics(), InstantSource.system())) {
      blobs = s3;
      assertRegeneratesDamagedThumbnails();
    }
  }

  private Attachment assertRegeneratesDamagedThumbnails() throws IOException {
    Attachment file = upload(WORKING);
    byte[] intact = download(file, TIMING_OUT);
    byte[] flipped = intact.clone();
    flipped[intact.length / 2] ^= 1;
    for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, 1000), new byte[0])) {
      overwrite(file, damaged);
      assertThat(download(file, WORKING)).isEqualTo(intact);
    }
    return file;
  }
}
