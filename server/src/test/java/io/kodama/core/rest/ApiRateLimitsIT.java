package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.LogCapture;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.StubIngestLog;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Rate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests rate limits, the concurrency limit and unavailable backends. */
class ApiRateLimitsIT {

  private static final Rate UNLIMITED = Rate.perSecond(1_000_000, 1_000_000);

  private final ApiFixture api = ApiFixture.shared();

  private ValidatingApiClient serveWithLimits(Rate login, Rate rooms, Rate messages) {
    return api.serve(ApiFixture.settings(login, rooms, messages, 256));
  }

  /** Attempts to sign in from the given address with a wrong password. */
  private TestResponse login(ValidatingApiClient client, String address, String username) {
    return client.exchange(
        "POST",
        "/api/v1/auth/login",
        Map.of("username", username, "password", "wrong"),
        Map.of("X-Forwarded-For", address));
  }

  private static void assertLimited(TestResponse reply, long seconds) {
    assertThat(reply.status()).isEqualTo(429);
    assertThat(reply.code()).isEqualTo("rate_limited");
    assertThat(reply.headers().firstValueAsLong("Retry-After").orElseThrow())
        .isBetween(1L, seconds);
  }

  @Test
  void shouldRateLimitSignInsPerAddress() {
    ValidatingApiClient client = serveWithLimits(Rate.perMinute(1, 3), UNLIMITED, UNLIMITED);

    for (int i = 0; i < 3; i++) {
      assertThat(login(client, "192.0.2.1", api.newUsername()).status()).isEqualTo(401);
    }

    assertLimited(login(client, "192.0.2.1", api.newUsername()), 60);
    assertThat(login(client, "192.0.2.2", api.newUsername()).status()).isEqualTo(401);
  }

  /**
   * Password hashing is the expensive step, and only requests that pass the rate limit reach it.
   */
  @Test
  void shouldHashFewPasswordsForThousandConcurrentSignIns() throws Exception {
    ValidatingApiClient client = serveWithLimits(Rate.perMinute(1, 5), UNLIMITED, UNLIMITED);
    List<Future<Integer>> responses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 1000; i++) {
        String name = api.newUsername();
        responses.add(threads.submit(() -> login(client, "192.0.2.7", name).status()));
      }
    }
    Map<Integer, Integer> counts = new TreeMap<>();
    for (Future<Integer> answer : responses) {
      counts.merge(answer.get(), 1, Integer::sum);
    }

    assertThat(counts.keySet()).isSubsetOf(401, 429, 503);
    assertThat(counts.get(401)).isBetween(1, 7);
    ApiUser ann = api.createUser().withClient(client);
    assertThat(ann.get("/users/me").status()).as("a signed-in user").isEqualTo(200);
    Map<String, String> signed = Map.of("ticket", "x", "credential", "x");
    Map<String, String> from = Map.of("X-Forwarded-For", "192.0.2.7");
    assertThat(client.exchange("POST", "/api/v1/auth/passkeys/sign-in", signed, from).status())
        .as("other sign-in methods share the limit")
        .isEqualTo(429);
  }

  @Test
  void shouldTreatIpv6PrefixAsOneAddress() {
    ValidatingApiClient client = serveWithLimits(Rate.perMinute(1, 2), UNLIMITED, UNLIMITED);

    assertThat(login(client, "2001:db8:1:2::1", api.newUsername()).status()).isEqualTo(401);
    assertThat(login(client, "2001:db8:1:2:ffff::2", api.newUsername()).status()).isEqualTo(401);

    assertLimited(login(client, "2001:db8:1:2:3:4:5:6", api.newUsername()), 60);
    assertThat(login(client, "2001:db8:1:3::1", api.newUsername()).status()).isEqualTo(401);
  }

  @Test
  void shouldRateLimitSignInsPerUsernameIgnoringCase() {
    ValidatingApiClient client = serveWithLimits(Rate.perMinute(1, 2), UNLIMITED, UNLIMITED);
    String name = api.newUsername();

    assertThat(login(client, "192.0.2.1", name).status()).isEqualTo(401);
    assertThat(login(client, "192.0.2.2", name.toUpperCase(Locale.ROOT)).status()).isEqualTo(401);

    for (int i = 1; i <= 3; i++) {
      assertThat(login(client, "198.51.100." + i, name).status()).isEqualTo(401);
    }
    assertLimited(login(client, "198.51.100.4", name), 60);
    assertLimited(login(client, "198.51.100.5", name.toUpperCase(Locale.ROOT)), 60);
    assertThat(login(client, "198.51.100.6", api.newUsername()).status()).isEqualTo(401);
    for (int i = 1; i <= 3; i++) {
      assertThat(login(client, "2001:db8:5:" + i + "::1", name).status()).isEqualTo(401);
    }
    assertLimited(login(client, "2001:db8:5:4::1", name), 60);
  }

  @Test
  void shouldNotLetAttackersLockOutUser() {
    ValidatingApiClient client = serveWithLimits(Rate.perMinute(1, 2), UNLIMITED, UNLIMITED);
    ApiUser ann = api.registerUser();
    assertThat(signIn(client, "192.0.2.1", ann, "phone").status()).isEqualTo(200);
    for (String stranger : List.of("198.51.100.1", "203.0.113.1", "203.0.113.2", "203.0.113.3")) {
      login(client, stranger, ann.username());
    }
    assertLimited(login(client, "203.0.113.4", ann.username()), 60);

    assertThat(signIn(client, "192.0.2.1", ann, "new").status()).as("at home").isEqualTo(200);
    assertThat(signIn(client, "203.0.113.5", ann, "phone").status())
        .as("with the phone, among the attackers")
        .isEqualTo(200);
    assertThat(signIn(client, "192.0.2.200", ann, "newer").status())
        .as("on a new device at a new address")
        .isEqualTo(200);
  }

  @Test
  void shouldAllowKnownDeviceWhenNetworkIsRateLimited() {
    ValidatingApiClient client = serveWithLimits(Rate.perMinute(1, 2), UNLIMITED, UNLIMITED);
    ApiUser ann = api.registerUser();
    assertThat(signIn(client, "192.0.2.1", ann, "phone").status()).isEqualTo(200);
    login(client, "192.0.2.1", api.newUsername());

    assertLimited(signIn(client, "192.0.2.1", ann, "laptop"), 60);
    assertThat(signIn(client, "192.0.2.1", ann, "phone").status()).isEqualTo(200);
    assertThat(signIn(client, "192.0.2.1", ann, "phone").status()).isEqualTo(200);
    assertLimited(signIn(client, "192.0.2.1", ann, "phone"), 60);
  }

  private static TestResponse signIn(
      ValidatingApiClient client, String address, ApiUser person, String device) {
    return client.exchange(
        "POST",
        "/api/v1/auth/login",
        Map.of("username", person.username(), "password", ApiFixture.PASSWORD, "device_id", device),
        Map.of("X-Forwarded-For", address));
  }

  @Test
  void shouldLogRateLimitedAddressOncePerMinute() {
    ValidatingApiClient client = serveWithLimits(Rate.perMinute(1, 1), UNLIMITED, UNLIMITED);
    try (LogCapture log = new LogCapture()) {
      for (int i = 0; i < 5; i++) {
        login(client, "192.0.2.77", api.newUsername());
      }

      assertThat(log.messages())
          .filteredOn(line -> line.contains("too many sign-ins from 192.0.2.77"))
          .hasSize(1);
    }
  }

  @Test
  void shouldCountRegistrationsAsSignIns() {
    ValidatingApiClient client = serveWithLimits(Rate.perMinute(1, 1), UNLIMITED, UNLIMITED);
    Map<String, String> account = Map.of("username", api.newUsername(), "password", "short");

    assertThat(client.call(null, "POST", "/auth/register", account).status()).isEqualTo(422);

    assertLimited(client.call(null, "POST", "/auth/register", account), 60);
  }

  @Test
  void shouldExemptApiKeyFromAddressLimit() {
    ValidatingApiClient client = serveWithLimits(Rate.perMinute(1, 1), UNLIMITED, UNLIMITED);

    for (int i = 0; i < 3; i++) {
      Map<String, String> account = Map.of("username", api.newUsername(), "password", "wrong");
      TestResponse reply = client.call(ApiFixture.CONFIGURED_KEY, "POST", "/auth/login", account);
      assertThat(reply.status()).isEqualTo(401);
    }
  }

  @Test
  void shouldRateLimitRoomCreationButNotExistingDirectRoom() {
    ValidatingApiClient client = serveWithLimits(UNLIMITED, Rate.perDay(2, 2), UNLIMITED);
    ApiUser ann = api.createUser().withClient(client);
    ApiUser bob = api.createUser().withClient(client);
    Map<String, Object> direct = Map.of("room_type", "direct", "member_ids", List.of(bob.id()));

    assertThat(ann.post("/rooms", direct).status()).isEqualTo(201);
    for (int i = 0; i < 5; i++) {
      assertThat(ann.post("/rooms", direct).status()).isEqualTo(200);
    }
    assertThat(ann.post("/rooms", Map.of("room_type", "group")).status()).isEqualTo(201);

    assertLimited(ann.post("/rooms", Map.of("room_type", "group")), 43_200);
    assertThat(ann.post("/rooms", direct).status()).isEqualTo(200);
    assertThat(bob.post("/rooms", Map.of("room_type", "group")).status()).isEqualTo(201);
  }

  @Test
  void shouldRateLimitMessagesPerUser() {
    ValidatingApiClient client = serveWithLimits(UNLIMITED, UNLIMITED, Rate.perMinute(1, 2));
    ApiUser ann = api.createUser().withClient(client);
    RoomId room = api.createGroup(ann);

    ApiFixture.sendMessages(ann, room, 2);

    assertLimited(ann.post("/rooms/" + room + "/messages", ApiFixture.newMessage("m3")), 60);
  }

  @Test
  void shouldRejectRequestsAboveConcurrencyLimit() throws Exception {
    LinkedBlockingQueue<CompletableFuture<Receipt>> held = new LinkedBlockingQueue<>();
    ValidatingApiClient client =
        api.serve(
            ApiFixture.settings(UNLIMITED, UNLIMITED, UNLIMITED, 1),
            new StubIngestLog(
                draft -> {
                  CompletableFuture<Receipt> receipt = new CompletableFuture<>();
                  held.add(receipt);
                  return receipt;
                }));
    ApiUser ann = api.createUser().withClient(client);
    String path = "/rooms/" + api.createGroup(ann) + "/messages";
    CompletableFuture<TestResponse> first =
        CompletableFuture.supplyAsync(() -> ann.post(path, ApiFixture.newMessage("x")));
    CompletableFuture<Receipt> receipt = held.poll(60, TimeUnit.SECONDS);
    assertThat(receipt).isNotNull();

    ApiUser bob = api.createUser().withClient(client);
    TestResponse other =
        bob.post("/rooms/" + api.createGroup(bob) + "/messages", ApiFixture.newMessage("y"));
    assertThat(other.status()).isEqualTo(503);
    assertLimited(ann.post(path, ApiFixture.newMessage("z")), 1);
    assertThat(ann.get("/users/me").status()).isEqualTo(200);
    receipt.complete(new Receipt.Durable());
    assertThat(first.get(60, TimeUnit.SECONDS).status()).isEqualTo(202);
  }

  @Test
  void shouldDescribeTheBusyResponseOfEveryOperation() {
    ExecutorService stopped = Executors.newVirtualThreadPerTaskExecutor();
    stopped.close();
    ValidatingApiClient client = api.serveWith(options -> options.handlerThreads = stopped);

    for (Operation operation : api.description().operations()) {
      boolean isUpload =
          operation.name().endsWith("POST " + Api.BASE + "/rooms/{room_id}/files")
              || operation.name().endsWith("POST " + Api.BASE + "/admin/imports")
              || (operation.path().contains("/uploads")
                  && api.description().hasRequestBody(operation));
      if (operation.path().startsWith(Api.BASE) && !isUpload) {
        TestResponse refused =
            client.exchange(
                operation.method(),
                operation.path().replaceAll("[{][a-z_]+[}]", "1"),
                "{}",
                Map.of());
        assertThat(refused.status()).as(operation.name()).isEqualTo(503);
        assertThat(refused.headers().firstValue("Retry-After")).contains("1");
      }
    }
  }
}
