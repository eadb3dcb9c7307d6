package io.kodama.feature.attachments;

import io.kodama.app.api.ApiFixture;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.uploads.TestUploadPolicy;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.feature.attachments.FileTextQueue.Lane;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** Runs the text extraction, which {@link ApiFixture} does not start. */
public final class TestFileTexts {

  /** Its process ends with the tests, or after a minute without work. */
  static final FileWorker WORKER = FileWorker.forText(Duration.ofMinutes(1));

  private TestFileTexts() {}

  /** Returns when the text of all attached files is stored. Scans no file for viruses. */
  public static void extract(ApiFixture api) {
    UploadPolicy policy = TestUploadPolicy.allowingAll(api.database);
    for (Lane lane : List.of(Lane.NEW_FILES, Lane.RETRIES)) {
      run(lane, api.database, api.blobStore, policy, WORKER, InstantSource.system());
    }
  }

  /** Takes the next file from the queue, and returns its name. */
  public static String claimNext(ChatDatabase database) {
    return new FileTextStore(database).claimNew(Instant.now()).getFirst().name();
  }

  static void run(
      Lane lane,
      ChatDatabase database,
      BlobStore blobs,
      UploadPolicy policy,
      FileWorker worker,
      InstantSource clock) {
    FileStore files = new FileStore(database);
    var extractor =
        new FileTextExtractor(
            new SharedBlobStore(blobs, files), new StoredFileScanner(policy, files), worker);
    var queue = new FileTextQueue(lane, new FileTextStore(database), extractor, clock);
    TestJobs.run(TestJobs.manual(clock).process(FileTextQueue.NEW_FILES_JOB, database, queue));
  }
}
