package io.kodama.feature.attachments;

import static io.kodama.feature.attachments.TextLane.NEW_FILES;
import static io.kodama.feature.attachments.TextLane.RETRIES;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiUser;
import io.kodama.core.store.Actor;
import io.kodama.core.uploads.TestClamd;
import io.kodama.core.uploads.TestUploadPolicy;
import io.kodama.feature.attachments.TextAttemptStore.Claim;
import io.kodama.model.FileId;
import io.kodama.platform.blob.s3.S3BlobStore;
import io.kodama.platform.blob.s3.S3Config;
import io.kodama.platform.blob.s3.TestS3Server;
import io.kodama.platform.document.TestDocuments;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.fileworker.TestWorkers;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the extraction of text with the real worker process. */
class FileTextQueueIT extends FileTextFixture {

  @Test
  void shouldExtractAttachedFilesNewestFirst() throws IOException {
    attach("a.pdf", TestDocuments.pdf("One", "", "Three"));
    attach("a.zip", TestDocuments.docx("Word"));
    attach("a.csv", "見積書".getBytes(Charset.forName("Shift_JIS")));
    attach("a.png", FilesIT.createImage(8, 8));
    attach("damaged.pdf", "%PDF-1.7 nothing".getBytes(UTF_8));
    upload(ann, room, "unsent.txt", "unsent".getBytes(UTF_8));
    execute(
        "UPDATE files SET created_at = now() + seq * interval '1 s' WHERE seq > 0 AND room_id = "
            + room);
    assertThat(backlog()).isEqualTo(4);

    TestFileTexts.extract(api);

    assertThat(texts()).containsExactly("{見積書}{}", "{Word}{}", "{One,Three}{1,3}");
    assertThat(backlog()).isZero();
  }

  @Test
  void shouldClaimOneFilePerUser() {
    ApiUser bob = api.createUser();
    FileId earlier = attach(bob, api.createGroup(bob), "a.txt", "Bob".getBytes(UTF_8));
    execute("UPDATE files SET created_at = now() - interval '1 h' WHERE file_id = " + earlier);
    attach("Ann");
    execute(
        """
        INSERT INTO files (file_id, room_id, user_id, seq, name, content_type, size, sha256, created_at)
        SELECT 9000000 + n, room_id, user_id, seq, name, content_type, size, sha256, created_at
        FROM files, generate_series(1, 150) n WHERE room_id = %s\
        """
            .formatted(room));

    for (TextLane lane : List.of(NEW_FILES, RETRIES)) {
      FileTextQueue queue = queue(lane, TestFileTexts.WORKER);
      List<Claim> claims = new ArrayList<>();
      for (int i = 0; i < queue.limits().concurrency(); i++) {
        claims.addAll(queue.claim(now, now.minusSeconds(1), 1));
      }
      assertThat(claims)
          .extracting(claim -> claim.sender().toString())
          .containsExactlyInAnyOrder(ann.id(), bob.id());
      claims.forEach(queue::release);
      assertThat(queue.claim(now, now.minusSeconds(1), 1)).hasSize(1);
    }
    execute("DELETE FROM files WHERE file_id BETWEEN 9000001 AND 9000150");
  }

  @Test
  void shouldSkipAndReportAFileThatKeepsCrashingTheWorker() {
    FileId file = attach("Crash");
    try (FileWorker crashing = TestWorkers.crashing()) {
      run(NEW_FILES, crashing);
      for (int i = 1; i < FileTextQueue.LAST_ATTEMPT_AFTER_CRASH; i++) {
        assertThat(skipped).isEmpty();
        now = now.plus(FileTextQueue.DELAYS.getLast());
        run(RETRIES, crashing);
      }
    }
    assertThat(skipped).containsExactly("file " + file);
    assertThat(backlog()).isZero();

    attach("Crash");
    run(NEW_FILES);
    assertThat(texts()).as("a crash is not shared").containsExactly("{Crash}{}");
  }

  @Test
  void shouldRetryATimeoutOnceInTheOtherLane() {
    attach("Slow");
    runWithoutTime(NEW_FILES);
    assertThat(attempts.newFiles(now).size()).isZero();
    run(RETRIES);
    attach("Endless");
    runWithoutTime(NEW_FILES);
    runWithoutTime(RETRIES);

    assertThat(texts()).containsExactly("{Slow}{}");
    assertThat(backlog()).isZero();
  }

  @Test
  void shouldKeepTheTextBeforeAPageThatExhaustsMemory() throws IOException {
    FileId bomb = attach("bomb.pdf", TestDocuments.pdf("replaced below"));
    api.blobStore.delete(bomb);
    api.blobStore.put(bomb, Files.write(api.blobStore.createTempFile(), pdfBomb()));
    execute("UPDATE files SET text_attempts = 2, text_retry_at = now() WHERE file_id = " + bomb);
    retryLater();
    attach("Next");
    run(NEW_FILES);

    assertThat(texts()).containsExactly("{First}{1}", "{Next}{}");
    assertThat(skipped).containsExactly("file " + bomb);
    assertThat(backlog()).isZero();
  }

  /** The second page is a string of 300 MiB. */
  private static byte[] pdfBomb() throws IOException {
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(stream)) {
      out.write('(');
      byte[] chunk = "a".repeat(1 << 20).getBytes(UTF_8);
      for (int i = 0; i < 300; i++) {
        out.write(chunk);
      }
    }
    return """
    %%PDF-1.4
    1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
    2 0 obj <</Type/Pages/Count 2/Kids[3 0 R 4 0 R]/MediaBox[0 0 99 99]
      /Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>> endobj
    3 0 obj <</Type/Page/Parent 2 0 R/Contents 5 0 R>> endobj
    4 0 obj <</Type/Page/Parent 2 0 R/Contents 6 0 R>> endobj
    5 0 obj <</Length 31>> stream
    BT /F 9 Tf 9 9 Td (First) Tj ET
    endstream endobj
    6 0 obj <</Length %s/Filter/FlateDecode>> stream
    %s
    endstream endobj
    trailer <</Root 1 0 R>>
    """
        .formatted(stream.size(), stream.toString(ISO_8859_1))
        .getBytes(ISO_8859_1);
  }

  @Test
  void shouldRetryAfterACrashAndIgnoreTheEarlierAttempt() {
    attach("Current");
    Claim lost = attempts.claimNew(now.plusSeconds(300), Set.of()).getFirst();
    run(RETRIES);
    assertThat(texts()).isEmpty();

    retryLater();
    boolean isCurrent =
        api.database.transact("test", connection -> attempts.end(connection, lost, now, true));

    assertThat(isCurrent).isFalse();
    assertThat(texts()).containsExactly("{Current}{}");
    assertThat(backlog()).isZero();
  }

  @Test
  void shouldNumberTextsAboveAllEarlierOnes() {
    FileId first = attach("First");
    run(NEW_FILES);
    execute("UPDATE file_texts SET number = number + 1e12 WHERE file_id = " + first);
    attach("Second");
    run(NEW_FILES);
    List<String> texts = texts();
    ann.delete(messages + "/1");
    ann.delete(messages + "/2");

    assertThat(texts).containsExactly("{First}{}", "{Second}{}");
  }

  @Test
  void shouldGiveUpOnAMissingBlob() throws IOException {
    blobs.delete(attach("Lost"));
    run(NEW_FILES);
    for (int i = 0; i < FileTextQueue.DELAYS.size(); i++) {
      assertThat(backlog()).isOne();
      retryLater();
    }

    assertThat(backlog()).isZero();
  }

  @Test
  void shouldReadFromS3(@TempDir Path drafts) throws IOException {
    byte[] docx = TestDocuments.docx("Remote");
    FileId file = attach("a.docx", docx);
    S3Config config =
        TestS3Server.config(TestS3Server.port(), UUID.randomUUID().toString(), drafts);
    try (S3BlobStore s3 = new S3BlobStore(config, new Metrics(), InstantSource.system())) {
      s3.put(file, Files.write(s3.createTempFile(), docx));
      blobs = s3;
      run(NEW_FILES);

      assertThat(texts()).containsExactly("{Remote}{}");
      try (var left = Files.walk(drafts)) {
        assertThat(left.filter(Files::isRegularFile)).noneMatch(path -> path.toFile().length() > 0);
      }
    }
  }

  @Test
  @Requires(Program.CLAMD)
  void shouldExtractABlockedFileWhenScanningIsTurnedOff(@TempDir Path folder) throws IOException {
    attach(TestClamd.MARKER);
    try (TestClamd clamd = new TestClamd(folder, true)) {
      policy = TestUploadPolicy.scanning(clamd, api.database);
      run(NEW_FILES);
      retryLater();
    }
    assertThat(texts()).isEmpty();
    assertThat(backlog()).isZero();

    policy = TestUploadPolicy.allowingAll(api.database);
    run(RETRIES);

    assertThat(texts()).containsExactly("{" + TestClamd.MARKER + "}{}");
    assertThat(backlog()).isZero();
  }

  @Test
  @Requires(Program.CLAMD)
  void shouldParseOnlyCleanFiles(@TempDir Path folder) throws IOException {
    attach("Clean");
    FileId infected = attach(TestClamd.MARKER);
    try (TestClamd clamd = new TestClamd(folder, true)) {
      policy = TestUploadPolicy.scanning(clamd, api.database);
      clamd.stop();
      run(NEW_FILES);
      for (int i = 0; i <= FileTextQueue.DELAYS.size(); i++) {
        retryLater();
      }
      assertThat(texts()).isEmpty();

      clamd.restart(TestClamd.MARKER);
      retryLater();
      assertThat(texts()).containsExactly("{Clean}{}");
      assertThat(backlog()).isZero();

      clamd.restart("corrected-signature");
      new StoredFileScanner(policy, new FileStore(api.database))
          .scan(infected, blobs.find(infected).orElseThrow(), Actor.OPERATOR);
      run(NEW_FILES);
      assertThat(texts()).containsExactly("{Clean}{}", "{" + TestClamd.MARKER + "}{}");
    }
  }
}
