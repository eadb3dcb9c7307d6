package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.rest.Api;
import io.kodama.model.RoomId;
import io.kodama.platform.config.TeamOverrides;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the storage quotas of users and of the server. */
class QuotasIT {

  private static final int QUOTA = 100_000;

  private final ApiFixture api = ApiFixture.shared();
  private final ValidatingApiClient limited =
      api.serve(
          new TeamOverrides(
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.of((long) QUOTA),
              Optional.empty()));
  private final ApiUser ann = api.createUser().withClient(limited);
  private final RoomId room = api.createDirectRoom(ann, api.createUser());

  private TestResponse send(int bytes) {
    return ann.post("/rooms/" + room + "/files?name=x", new byte[bytes]);
  }

  @Test
  void shouldRejectUploadOverQuotaAndReportRemainingBytes() {
    assertThat(send(60_000).status()).isEqualTo(201);

    TestResponse rejected = send(40_001);

    assertThat(rejected.status()).isEqualTo(413);
    assertThat(rejected.json().get("code").textValue()).isEqualTo("over_quota");
    assertThat(rejected.json().at("/quota/of").textValue()).isEqualTo("person");
    assertThat(rejected.json().at("/quota/bytes").intValue()).isEqualTo(QUOTA);
    assertThat(rejected.json().at("/quota/left").intValue()).isEqualTo(40_000);
    assertThat(send(40_000).status()).isEqualTo(201);
    JsonNode own = ann.get("/users/me/files").json();
    assertThat(own.get("files_bytes").intValue()).isEqualTo(QUOTA);
    assertThat(own.get("files_count").intValue()).isEqualTo(2);
    assertThat(own.get("quota").intValue()).isEqualTo(QUOTA);
  }

  @Test
  void shouldAbortUploadOfUnknownLengthAtQuota() throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(limited.base() + Api.BASE + "/rooms/" + room + "/files?name=x"))
            .header("Authorization", "Bearer " + ann.token())
            .POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[QUOTA + 1])))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpResponse<String> rejected = http.send(request, BodyHandlers.ofString());
      assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(413);
    }
    assertThat(send(QUOTA).status()).as("the reservation is released").isEqualTo(201);
  }

  @Test
  void shouldEnforceQuotaForConcurrentUploads() throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<TestResponse>> ten =
          IntStream.range(0, 10).<Callable<TestResponse>>mapToObj(i -> () -> send(30_000)).toList();
      int stored = 0;
      for (Future<TestResponse> reply : threads.invokeAll(ten)) {
        stored += reply.get().status() == 201 ? 1 : 0;
      }
      assertThat(stored).isEqualTo(3);
    }
  }

  @Test
  void shouldReleaseQuotaWhenMessageIsDeleted() {
    String file = send(QUOTA).json().get("file_id").textValue();
    String messages = "/rooms/" + room + "/messages";
    ann.post(messages, Map.of("client_id", UUID.randomUUID(), "file_ids", List.of(file)));
    await().until(() -> ann.get(messages).json().get("messages").size() == 1);
    assertThat(send(1).status()).isEqualTo(413);

    ann.delete(messages + "/1");

    assertThat(send(QUOTA).status()).isEqualTo(201);
  }

  @Test
  void shouldListLargestRoomsForAdmins() {
    RoomId small = api.createGroup(ann);
    RoomId large = api.createGroup(ann);
    ann.post("/rooms/" + small + "/files?name=x", new byte[10]);
    ann.post("/rooms/" + large + "/files?name=x", new byte[50_000]);
    new StorageUsageStore(api.database).aggregate();

    JsonNode first = api.admin().get("/admin/rooms?sort=largest&limit=1").json();

    assertThat(first.at("/rooms/0/files_bytes").intValue()).isGreaterThanOrEqualTo(50_000);
    List<String> order = new ArrayList<>();
    for (JsonNode page = first; page != null; ) {
      page.get("rooms").forEach(one -> order.add(one.get("room_id").textValue()));
      page =
          page.has("next_cursor")
              ? api.admin()
                  .get(
                      "/admin/rooms?sort=largest&limit=200&cursor="
                          + page.get("next_cursor").textValue())
                  .json()
              : null;
    }
    assertThat(order).doesNotHaveDuplicates().containsSubsequence(large + "", small + "");
    assertThat(api.admin().get("/admin/files").json().get("files_bytes").longValue())
        .isGreaterThanOrEqualTo(50_010);
    assertThat(ann.get("/admin/files").status()).isEqualTo(403);
  }
}
