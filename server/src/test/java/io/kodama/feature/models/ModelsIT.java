package io.kodama.feature.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.Marketplace;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.feature.models.StubModelServer.Response;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the rules for using a model, through translations. */
class ModelsIT {
  private static final String TEXT = "Good morning to all of you";

  private final ApiFixture api = ApiFixture.shared();
  private final StubModelServer server = new StubModelServer().connect(api);
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();
  private final RoomId room = api.createGroup(ann, ben);

  @AfterEach
  void stop() {
    server.close();
    api.resetConfig();
  }

  private static TestResponse translate(ApiUser user, RoomId room) {
    return user.post(
        "/rooms/" + room + "/translations", Map.of("language", "ja", "seqs", List.of(1)));
  }

  private static void send(ApiUser user, RoomId room, String content) {
    String path = "/rooms/" + room + "/messages";
    assertThat(user.post(path, ApiFixture.newMessage(content)).status()).isEqualTo(202);
    await().until(() -> user.get(path).body().contains(content));
  }

  private static void assertDenied(TestResponse reply, String reason) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(403);
    assertThat(reply.text("reason")).isEqualTo(reason);
  }

  private static void assertUnavailableTo(ApiUser user, RoomId room, String reason) {
    assertDenied(translate(user, room), reason);
    assertThat(user.get("/model").json()).isEmpty();
  }

  @Test
  void shouldShowOnlyTheHostsOfConnectedModels() {
    api.configure("model.speech-url", "http://localhost:1/private");
    assertThat(ann.get("/model").body())
        .isEqualTo("{\"chat\":{\"host\":\"127.0.0.1\"},\"speech\":{\"host\":\"localhost\"}}");

    api.resetConfig();
    assertUnavailableTo(ann, room, "model_not_connected");
  }

  @Test
  void shouldRequireThePermission() {
    api.configure("permissions.use-model", "admins");
    assertUnavailableTo(ann, room, "model_not_allowed");

    assertThat(translate(api.admin(), api.createGroup(api.admin())).status()).isEqualTo(200);
  }

  @Test
  void shouldRejectGuestsUnlessAllowed() {
    ApiUser guest = api.createGuest();
    RoomId shared = api.createGroup(ann, guest);
    assertUnavailableTo(guest, shared, "model_not_allowed");

    api.configure("model.guests", "true");
    assertThat(translate(guest, shared).status()).isEqualTo(200);
  }

  @Test
  void shouldFollowTheSwitchOfARoom() {
    ann.put("/rooms/" + room + "/model", Map.of("allowed", false));
    assertThat(ben.get("/rooms/" + room + "/model").text("allowed")).isEqualTo("false");
    assertDenied(translate(ben, room), "model_not_allowed");

    ann.put("/rooms/" + room + "/model", Map.of("allowed", true));
    assertThat(translate(ben, room).status()).isEqualTo(200);
  }

  @Test
  void shouldLetOnlyTheBackendAllowAManagedRoom() {
    Marketplace backend = new Marketplace(api);
    RoomId managed = backend.createRoom(api.newUsername(), ann, ben);
    String path = "/rooms/" + managed + "/model";
    assertDenied(translate(ann, managed), "model_not_allowed");
    Marketplace.assertManaged(ann.put(path, Map.of("allowed", true)));

    backend.callAs(ann, "PUT", path, Map.of("allowed", true));
    assertThat(translate(ben, managed).status()).isEqualTo(200);
  }

  @Test
  void shouldLimitTheCallsOfEachUser() {
    api.configure("model.daily-limit", "1");
    send(ann, room, TEXT);

    assertThat(translate(ann, room).body()).contains("model_unavailable");
    assertThat(translate(ann, room).body()).contains("model_daily_limit");
    assertThat(server.requests()).hasSize(1);
    assertThat(translate(ben, room).body()).contains("model_unavailable");
  }

  /** More requests wait than the API has slots or database connections. */
  @Test
  void shouldServeChatWhileRequestsWaitForAHangingModel() {
    Set<Thread> handlers = ConcurrentHashMap.newKeySet();
    ValidatingApiClient client =
        api.serveWith(
            options ->
                options.handlerThreads = task -> handlers.add(Thread.ofVirtual().start(task)));
    List<ApiUser> readers = api.createUsers(20);
    RoomId busy = api.createGroup(ann, readers.toArray(ApiUser[]::new));
    send(ann, busy, TEXT);
    server.hang();
    server.respond(_ -> Response.error(503, "overloaded"));

    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int i = 0; i < 14 * readers.size(); i++) {
          ApiUser reader = readers.get(i % readers.size()).withClient(client);
          clients.execute(() -> repeatWhilePending(reader, busy));
        }
        await()
            .atMost(ApiFixture.TIMEOUT)
            .until(() -> handlers.stream().filter(ModelsIT::waitsForModel).count() > 256);

        ApiUser reader = readers.getFirst().withClient(client);
        send(reader, busy, "Still here");
        assertThat(reader.put("/rooms/" + busy + "/messages/2/pin", "").status()).isEqualTo(204);
        await().untilAsserted(() -> assertThat(api.deliveries.signalsOf(busy)).isNotEmpty());
        await().untilAsserted(() -> assertThat(server.requests()).hasSize(1));
      } finally {
        server.release();
      }
    }
  }

  private static void repeatWhilePending(ApiUser reader, RoomId room) {
    String body;
    do {
      body = translate(reader, room).body();
    } while (body.contains("pending"));
  }

  private static boolean waitsForModel(Thread handler) {
    return Stream.of(handler.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals("awaitBriefly"));
  }
}
