package io.kodama.feature.attachments;

import io.kodama.app.api.ApiFixture;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.uploads.TestUploadPolicy;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** Runs the text extraction, which {@link ApiFixture} does not start. */
public final class TestFileTexts {

  /** Its process ends with the tests, or after a while without work. */
  static final FileWorker WORKER = FileWorker.forText(Duration.ofMinutes(1));

  private TestFileTexts() {}

  /** Returns when the text of all attached files is stored. Scans no file for viruses. */
  public static void extract(ApiFixture api) {
    UploadPolicy policy = TestUploadPolicy.allowingAll(api.database);
    var extractor = extractor(api.database, api.blobStore, policy, WORKER, _ -> {});
    InstantSource clock = InstantSource.system();
    for (TextLane lane : List.of(TextLane.NEW_FILES, TextLane.RETRIES)) {
      run(new FileTextQueue(lane, extractor, _ -> {}, clock), api.database, clock);
    }
  }

  /** Takes the next file from the queue, and returns its name. */
  public static String claimNext(ChatDatabase database) {
    return new TextAttemptStore(database).claimNew(Instant.now(), Set.of()).getFirst().name();
  }

  static FileTextExtractor extractor(
      ChatDatabase database,
      BlobStore blobs,
      UploadPolicy policy,
      FileWorker worker,
      FileTextExtractor.Sleeper sleeper) {
    FileStore files = new FileStore(database);
    return new FileTextExtractor(
        new SharedBlobStore(blobs, files),
        new StoredFileScanner(policy, files),
        new FileTextStore(database),
        worker,
        sleeper);
  }

  static void run(FileTextQueue queue, ChatDatabase database, InstantSource clock) {
    TestJobs.run(TestJobs.manual(clock).process(FileTextQueue.NEW_FILES_JOB, database, queue));
  }
}
