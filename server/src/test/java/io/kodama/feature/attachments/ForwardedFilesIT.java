package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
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
    try (FileCleaner cleaner =
        new FileCleaner(api.blobStore, store, InstantSource.system(), Duration.ZERO)) {
      cleaner.runOnce(); // purges the copies
      cleaner.runOnce();
    }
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
    }

    assertThat(api.blobStore.find(original)).isEmpty();
  }
}
