package io.kodama.feature.attachments;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.uploads.TestUploadPolicy;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.db.Sql;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.fileworker.TestWorkers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;

/** Attaches files to a room, and runs the text extraction with a manual clock. */
abstract class FileTextFixture {

  final ApiFixture api = ApiFixture.shared();
  final ApiUser ann = api.createUser();
  final RoomId room = api.createGroup(ann);
  final String messages = "/rooms/" + room + "/messages";
  final TextAttemptStore attempts = new TextAttemptStore(api.database);
  final List<String> skipped = new CopyOnWriteArrayList<>();
  final List<Duration> sleeps = new CopyOnWriteArrayList<>();
  BlobStore blobs = api.blobStore;
  UploadPolicy policy = TestUploadPolicy.allowingAll(api.database);
  Instant now = Instant.now();

  @BeforeEach
  void skipFilesOfOtherTests() {
    execute("UPDATE files SET text_attempts = 1, text_retry_at = NULL, text_version = 1");
    execute("DELETE FROM file_texts");
  }

  void execute(String sql) {
    api.database.query(Sql.parse(sql)).update();
  }

  List<String> select(String sql) {
    return api.database.query(Sql.parse(sql)).all(row -> row.getString(1));
  }

  FileId upload(ApiUser user, RoomId target, String name, byte[] content) {
    String id = user.post("/rooms/" + target + "/files?name=" + name, content).text("file_id");
    return new FileId(Long.parseLong(id));
  }

  void send(ApiUser user, RoomId target, String field, Object value) {
    var body = Map.of("client_id", UUID.randomUUID().toString(), field, value);
    assertThat(user.post("/rooms/" + target + "/messages", body).status()).isEqualTo(202);
  }

  FileId attach(ApiUser user, RoomId target, String name, byte[] content) {
    FileId file = upload(user, target, name, content);
    send(user, target, "file_ids", List.of(file.toString()));
    return file;
  }

  FileId attach(String name, byte[] content) {
    return attach(ann, room, name, content);
  }

  FileId attach(String text) {
    return attach("notes.txt", text.getBytes(UTF_8));
  }

  FileTextQueue queue(TextLane lane, FileWorker worker) {
    var extractor = TestFileTexts.extractor(api.database, blobs, policy, worker, sleeps::add);
    return new FileTextQueue(lane, extractor, skipped::add, () -> now);
  }

  void run(TextLane lane, FileWorker worker) {
    TestFileTexts.run(queue(lane, worker), api.database, () -> now);
  }

  void run(TextLane lane) {
    run(lane, TestFileTexts.WORKER);
  }

  void runWithoutTime(TextLane lane) {
    try (FileWorker worker = TestWorkers.withoutTime()) {
      run(lane, worker);
    }
  }

  void retryLater() {
    now = now.plus(FileTextQueue.DELAYS.getLast());
    run(TextLane.RETRIES);
  }

  /** Returns the passages and pages of the files that have any, in the order of their numbers. */
  List<String> texts() {
    return select(
        "SELECT passages::text || pages::text FROM file_passages"
            + " WHERE cardinality(passages) > 0 ORDER BY number");
  }

  long backlog() {
    return attempts.newFiles(now).size()
        + attempts.retries(now, policy.isScanning()).size()
        + attempts.outdatedFiles(now).size();
  }
}
