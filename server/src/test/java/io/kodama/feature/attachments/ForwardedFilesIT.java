package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.ForwardRecordingLog;
import io.kodama.core.intake.StubIngestLog;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.MessageExtras;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.TestJobs;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the lifetime of a blob that forwarded files share. */
class ForwardedFilesIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final String messages = "/rooms/" + room + "/messages";
  private final FileStore store = new FileStore(api.database);

  private void send(String field, Object value) {
    assertThat(
            ann.post(messages, Map.of("client_id", UUID.randomUUID().toString(), field, value))
                .status())
        .isEqualTo(202);
  }

  private void deleteAndClean(int seq) {
    ann.delete(messages + "/" + seq);
    FileCleaner cleaner =
        new FileCleaner(
            api.blobStore, store, TestJobs.unguarded(), InstantSource.system(), Duration.ZERO);
    cleaner.runOnce(); // purges the copies
    cleaner.runOnce();
  }

  private byte[] download(String file) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(api.client.base().resolve("/api/v1/files/" + file))
            .header("Authorization", "Bearer " + ann.token())
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request, HttpResponse.BodyHandlers.ofByteArray()).body();
    }
  }

  @Test
  void shouldKeepTheBlobUntilItsLastCopyIsDeleted() throws Exception {
    String id = ann.post("/rooms/" + room + "/files?name=a.bin", new byte[] {1, 2}).text("file_id");
    FileId original = new FileId(Long.parseLong(id));
    send("file_ids", List.of(id));
    send("forward", Map.of("room_id", room.toString(), "seq", 1));
    send("forward", Map.of("room_id", room.toString(), "seq", 2));
    String copy = ann.get(messages + "/3").json().at("/forwarded/files/0/file_id").asText();

    for (int seq = 1; seq <= 3; seq++) {
      assertThat(download(copy)).isEqualTo(new byte[] {1, 2});
      assertThat(store.listAll(original.value() - 1, 100))
          .extracting(file -> file.file().fileId().toString())
          .containsOnlyOnce(id)
          .doesNotContain(copy);
      deleteAndClean(seq);
      assertThat(ann.get("/users/me/files").json().get("files_count").asInt()).isEqualTo(3 - seq);
    }

    assertThat(api.blobStore.find(original)).isEmpty();
  }

  @Test
  void shouldKeepFilesAndAcceptRetryIfSourceIsDeletedWhileForwardIsQueued() throws Exception {
    String id = ann.post("/rooms/" + room + "/files?name=a.bin", new byte[] {3}).text("file_id");
    send("file_ids", List.of(id));
    send("forward", Map.of("room_id", room.toString(), "seq", 1));
    Draft queued =
        new DraftBuilder(room, ann.userId(), "look", ApiFixture.now())
            .extras(
                MessageExtras.NONE.withForwarded(
                    api.messages.readForForward(ann.userId(), room, 2).orElseThrow()))
            .build();
    StubIngestLog broker =
        new StubIngestLog(_ -> CompletableFuture.completedStage(new Receipt.Durable()));
    new ForwardRecordingLog(broker, api.messages).append(queued).toCompletableFuture().join();
    deleteAndClean(1);
    deleteAndClean(2);

    Map<String, Object> retry =
        Map.of(
            "client_id",
            queued.clientId(),
            "forward",
            Map.of("room_id", room.toString(), "seq", 2));
    assertThat(ann.post(messages, retry).status()).isEqualTo(202);
    api.messages.append(List.of(queued));
    StoreFixture.deleteFinishedForwards(api.database);
    deleteAndClean(2);
    String copy = ann.get(messages + "/3").json().at("/forwarded/files/0/file_id").asText();
    assertThat(download(copy)).isEqualTo(new byte[] {3});

    deleteAndClean(3);
    assertThat(api.blobStore.find(new FileId(Long.parseLong(id)))).isEmpty();
  }

  @Test
  void shouldKeepTheCopyWhenTheUploaderIsErased() throws Exception {
    ApiUser bob = api.createUser();
    RoomId other = api.createGroup(ann, bob);
    String path = "/rooms/" + other;
    String id = bob.post(path + "/files?name=a.bin", new byte[] {4}).text("file_id");
    bob.post(path + "/messages", Map.of("client_id", UUID.randomUUID(), "file_ids", List.of(id)));
    send("content", "first");
    send("forward", Map.of("room_id", other.toString(), "seq", 1));

    assertThat(api.admin().delete("/admin/users/" + bob.id() + "?messages=delete").status())
        .isEqualTo(204);
    await().until(() -> ann.get(path + "/messages/1").text("message_type").equals("deleted"));
    deleteAndClean(1);

    String copy = ann.get(messages + "/2").json().at("/forwarded/files/0/file_id").asText();
    assertThat(download(copy)).isEqualTo(new byte[] {4});
  }
}
