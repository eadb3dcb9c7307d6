package io.kodama.app;

import static io.kodama.app.StalledClients.head;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.platform.outbound.StandardWebhook;
import io.kodama.releases.PlainApiClient;
import io.kodama.releases.PlainApiClient.Response;
import io.kodama.testing.TestSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills every path that members and anonymous clients control, all at once, on a server process
 * with a heap of 512 MiB. Other users keep sending and reading from the address of the stalled
 * clients. The process exits if it runs out of memory.
 */
@Tag("system")
class OverloadIT {
  private static final String KEY = "kdm_overload";
  private static final int POLLING_USERS = 200;
  private static final int DEVICES_PER_USER = 20;
  private static final String LONG_TEXT = "森".repeat(3_900);

  /** Accepts connections for the check before sending, and never responds. */
  @AutoClose
  private final ServerSocket backend = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());

  @AutoClose private final KodamaProcess server;
  @AutoClose private final StalledClients stalled;

  /**
   * The bursts leave idle connections, which the server may close just as they are reused. It
   * closes only those of the address that holds the most, so the bursts have another address.
   */
  @AutoClose private final HttpClient http = newHttpClient("127.0.0.2");

  @AutoClose private final HttpClient bystanderHttp = newHttpClient("127.0.0.1");

  private final URI url;
  private final PlainApiClient api;
  private final TestAdmin admin;
  private final Random random = new Random(1);

  OverloadIT(@TempDir Path folder) throws IOException {
    TestServers.initDataDirectory(Files.createDirectory(folder.resolve("data")));
    Map<String, String> settings =
        Map.of(
            "api-key",
            KEY,
            "http.max-requests",
            "256",
            "outbound.allowed-networks",
            "127.0.0.1/32",
            "backend.check-url",
            "http://127.0.0.1:" + backend.getLocalPort(),
            "backend.check-timeout",
            "3s",
            "backend.secret",
            StandardWebhook.newSecret());
    server =
        KodamaProcess.embedded(
            folder, ServerProgram.underTest(), TestSettings.with(settings), "512m");
    url = URI.create("http://127.0.0.1:" + server.port());
    api = new PlainApiClient(http, url);
    admin = TestAdmin.at(url, KEY);
    stalled = new StalledClients(url);
  }

  private static HttpClient newHttpClient(String address) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .localAddress(InetAddress.ofLiteral(address))
        .build();
  }

  /** The members of a room. */
  private record Group(String room, List<String> tokens) {
    String path() {
      return "/rooms/" + room;
    }
  }

  @Test
  void shouldServeOtherUsersWhileEveryPathIsFull() {
    server.start();
    Group chat = createGroup("chat", 2, false);
    Group bystander = createGroup("bystander", 1, false);
    Group greedy = createGroup("greedy", 2, false);
    Group checked = createGroup("checked", 2, true);
    Group polling = createGroup("polling", POLLING_USERS, false);
    sendWithFiles(greedy, Map.of("content", "original"));

    try (BackgroundChat sockets = BackgroundChat.start(url, chat.tokens(), chat.room())) {
      Queue<String> waits = new ConcurrentLinkedQueue<>();
      forEach(polling.tokens(), 8, token -> openSessions(token, waits));
      waits.forEach(
          wait -> stalled.open(1, head("PUT /ws?polling=session", "", wait.length()) + wait));
      List<Runnable> loads =
          List.of(
              () -> burst(12, () -> send(api, polling, Map.of("content", LONG_TEXT)), 202),
              () -> forwardLargeFiles(greedy),
              () -> forEach(greedy.tokens(), 2, this::search),
              () -> forEach(greedy.tokens(), 2, token -> stallTransfers(greedy, token)),
              () -> forEach(greedy.tokens(), 2, token -> sendExpensiveBodies(greedy, token)),
              () -> burst(300, () -> send(api, checked, Map.of("content", "checked")), 503),
              this::stallAnonymousRequests);
      CompletableFuture<Void> load =
          CompletableFuture.runAsync(
              () -> forEach(loads, loads.size(), Runnable::run), Thread::startVirtualThread);
      await()
          .atMost(Duration.ofMinutes(5))
          .until(
              () -> {
                boolean isLastRound = load.isDone();
                sendAndRead(bystander);
                return isLastRound;
              });
      load.join();
      System.out.println(sockets.summary());
    }

    assertThat(server.exitStatus()).isEmpty();
  }

  private Group createGroup(String name, int size, boolean isManaged) {
    List<String> ids = admin.createUsers(IntStream.range(0, size).mapToObj(i -> name + i).toList());
    var room = Map.of("room_type", "group", "name", name, "managed", isManaged, "member_ids", ids);
    Response created = api.call("POST", "/admin/rooms", KEY, Map.of("rooms", List.of(room)));
    return new Group(
        created.requireSuccess().requiredAt("/rooms/0/room_id").asText(), admin.issueTokens(ids));
  }

  private void sendAndRead(Group group) {
    PlainApiClient client = new PlainApiClient(bystanderHttp, url);
    String token = group.tokens().getFirst();
    String content = UUID.randomUUID() + LONG_TEXT;
    // The padding makes the body large enough to need a permit.
    send(client, group, Map.of("content", content, "data", Map.of("padding", "p".repeat(4_000))))
        .requireSuccess();
    assertThat(client.get(group.path() + "/messages?limit=1", token).requireSuccess().toString())
        .contains(content);
    client.get("/rooms", token).requireSuccess();
  }

  private static Response send(PlainApiClient client, Group group, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(fields);
    body.put("client_id", UUID.randomUUID().toString());
    return client.call("POST", group.path() + "/messages", group.tokens().getFirst(), body);
  }

  /** Signs in on each device, and adds the body of its next polling request. */
  private void openSessions(String token, Queue<String> waits) {
    for (int device = 0; device < DEVICES_PER_USER; device++) {
      String session = poll("open", "").substring("open ".length()).strip();
      String hello =
          "{\"type\":\"hello\",\"token\":\"%s\",\"device_id\":\"d%d\"}".formatted(token, device);
      poll("session", "send 1 " + session + "\n" + hello);
      String welcome = poll("session", "wait 0 " + session);
      assertThat(welcome).startsWith("frames ");
      String wait =
          welcome.lines().findFirst().orElseThrow().replace("frames", "wait") + " " + session;
      waits.add(wait);
    }
  }

  private String poll(String step, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(url.resolve("/ws?polling=" + step))
            .PUT(BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = http.sendAsync(request, BodyHandlers.ofString()).join();
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  /** Attaches ten files in which nearly every pair of characters is a new search term. */
  private void sendWithFiles(Group group, Map<String, ?> fields) {
    Map<String, Object> message = new HashMap<>(fields);
    message.put("file_ids", Stream.generate(() -> upload(group)).limit(10).toList());
    send(api, group, message).requireSuccess();
  }

  private String upload(Group group) {
    byte[] text = randomChinese(262_000).getBytes(UTF_8);
    String path = group.path() + "/files?name=report.txt";
    return api.send("POST", path, group.tokens().getFirst(), text, Map.of()).text("file_id");
  }

  private String randomChinese(int length) {
    return new String(random.ints(length, 0x4E00, 0x9FA0).toArray(), 0, length);
  }

  /** Ends when the index has the message with twenty files. */
  private void forwardLargeFiles(Group group) {
    Map<String, Object> source = Map.of("room_id", group.room(), "seq", 1);
    sendWithFiles(group, Map.of("content", "forwarded", "forward", source));
    burst(5, () -> send(api, group, Map.of("forward", source)), 202);
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () ->
                api.get("/search?q=forwarded", group.tokens().getFirst())
                    .body()
                    .path("messages")
                    .has(0));
  }

  private void search(String token) {
    String words =
        Stream.generate(() -> randomChinese(6)).limit(40).collect(Collectors.joining(" "));
    String path = "/search?close=true&q=" + URLEncoder.encode(words, UTF_8);
    for (int round = 0; round < 3; round++) {
      burst(150, () -> api.get(path, token), 200);
    }
  }

  /** The first user's upload slots stay free for the large files. */
  private void stallTransfers(Group group, String token) {
    String room = "/api/v1" + group.path();
    stalled.open(10, head("GET " + room + "/export?format=kodama", token, 0));
    stalled.open(10, head("GET /api/v1/users/me/archive", token, 0));
    if (!token.equals(group.tokens().getFirst())) {
      stalled.open(200, head("POST " + room + "/files?name=a", token, 1 << 20) + "a".repeat(9_000));
    }
  }

  private void sendExpensiveBodies(Group group, String token) {
    stalled.open(20, head("PUT /api/v1/users/me/picture", token, 12 << 20));
    String nested = ("[".repeat(50) + "]".repeat(50) + ",").repeat(2_500);
    byte[] json = ("{\"a\":[" + nested + "0]}").getBytes(UTF_8);
    burst(10, () -> api.send("POST", "/slack/api/api.test", null, json, Map.of()), 200);
    burst(200, () -> api.get(group.path() + "/messages?limit=200", token), 200);
    var signIn = Map.of("username", "nobody", "password", "wrong password");
    burst(30, () -> api.call("POST", "/auth/login", null, signIn), 401);
  }

  private void stallAnonymousRequests() {
    String part = " ".repeat(250_000);
    stalled.open(200, head("PUT /ws?polling=session", "", part.length() + 1) + part);
    stalled.open(200, head("POST /api/v1/auth/login", "", part.length() + 1) + part);
    stalled.open(200, head("GET /openapi.yaml", "", 0).repeat(50));
    stalled.open(500, "GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(3_000));
    stalled.open(500, "GET /" + "a".repeat(16_000) + " HTTP/1.1\r\na: " + "b".repeat(16_000));
  }

  /** Sends requests at once. Each gets the status, or is told when to try again. */
  private static void burst(int count, Supplier<Response> request, int status) {
    forEach(
        IntStream.range(0, count).boxed().toList(),
        count,
        _ -> {
          Response response = request.get();
          assertThat(response.status()).as("%s", response.body()).isIn(status, 429, 503);
          if (response.status() == 429 || response.status() == 503) {
            assertThat(response.headers().firstValue("Retry-After")).isPresent();
          }
        });
  }

  private static <T> void forEach(List<T> items, int threads, Consumer<T> action) {
    CompletableFuture.allOf(
            IntStream.range(0, threads)
                .mapToObj(
                    first ->
                        CompletableFuture.runAsync(
                            () -> {
                              for (int i = first; i < items.size(); i += threads) {
                                action.accept(items.get(i));
                              }
                            },
                            Thread::startVirtualThread))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }
}
