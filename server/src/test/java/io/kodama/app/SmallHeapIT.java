package io.kodama.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.http.KodamaApi;
import io.kodama.core.rest.Endpoint;
import io.kodama.feature.linkpreviews.TestSite;
import io.kodama.feature.scim.ScimClient;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.releases.PlainApiClient;
import io.kodama.testing.TestSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the most expensive bodies from 16 callers to a server process with a heap of 300 MiB, while
 * two users chat. The process exits if it runs out of memory.
 */
@Tag("system")
class SmallHeapIT {
  private static final int CALLERS = 16;
  private static final int LARGE = Endpoint.ADMIN_MAX_BODY_BYTES - 1_000;
  private static final int ORDINARY = Endpoint.DEFAULT_MAX_BODY_BYTES - 1_000;
  private static final String KEY = "kdm_small_heap";

  private final KodamaProcess server;
  private final URI url;
  private final KodamaApi api;

  SmallHeapIT(@TempDir Path folder) throws IOException {
    TestServers.initDataDirectory(Files.createDirectory(folder.resolve("data")));
    server =
        KodamaProcess.embedded(
            folder,
            ServerProgram.underTest(),
            TestSettings.with(Map.of("api-key", KEY, "outbound.allowed-networks", "127.0.0.1/32")),
            "300m");
    url = URI.create("http://127.0.0.1:" + server.port());
    api = KodamaApi.at(url).as(KEY);
  }

  @Test
  void shouldServeOrRejectExpensiveBodiesWhileUsersChat() {
    try (server) {
      server.start();
      TestAdmin admin = TestAdmin.at(url, KEY);
      List<String> users =
          admin.createUsers(IntStream.range(0, 5_000).mapToObj(i -> "user" + i).toList());
      List<String> tokens = admin.issueTokens(users.subList(0, 3));
      List<String> rooms =
          List.of(
              admin.createGroup("chat", users.subList(0, 2)),
              admin.createGroup("input", users.subList(2, 3)));
      try (BackgroundChat chat =
          BackgroundChat.start(url, tokens.subList(0, 2), rooms.getFirst())) {
        sendLargeBodies();
        sendOrdinaryBodies(tokens.getLast(), rooms.getLast());
        previewMisnestedPages(tokens.getLast(), rooms.getLast());
        patchGroup(users);
        System.out.println(chat.summary());
      }
      assertThat(server.exitStatus()).isEmpty();
    }
  }

  private void sendLargeBodies() {
    sendConcurrently(
        "/scim/v2/Users", KEY, fill("{'userName':'a','roles':[", "{},", "{}]}", LARGE), 413);
    sendConcurrently("/scim/v2/Users", KEY, fill("{'roles':[", "{'':{}},", "{}]}", 1_200_000), 400);
    // One wide character doubles the memory of a string.
    sendConcurrently(
        "/scim/v2/Users",
        KEY,
        fill("{'userName':'a','emails':[", "'森" + "x".repeat(200_000) + "',", "'']}", LARGE),
        400);
    sendConcurrently("/api/v1/admin/people/preview", KEY, fill("", "a,", "", 1 << 20), 422);
  }

  private void sendOrdinaryBodies(String token, String room) {
    String nested = "[".repeat(50) + "]".repeat(50) + ",";
    sendConcurrently("/slack/api/api.test", token, fill("{'a':[", nested, "0]}", ORDINARY), 200);
    sendConcurrently(
        "/api/v1/mcp",
        create("/auth/assistants", token).path("token").asText(),
        fill("{'jsonrpc':'2.0','id':1,'method':'ping','params':{'a':[", nested, "0]}}", ORDINARY),
        200);
    sendConcurrently(
        create("/rooms/" + room + "/webhooks", token).path("url").asText(),
        token,
        fill(
            "{blocks:[{type:'rich_text',elements:[{type:'rich_text_list',indent:8,elements:[{elements:[{type:'text',text:'森",
            "\n",
            "a'}]}]}]}]}",
            ORDINARY),
        200);
  }

  private void previewMisnestedPages(String token, String room) {
    try (TestSite site = new TestSite("127.0.0.1");
        HttpClient http = HttpClient.newHttpClient()) {
      PlainApiClient calls = new PlainApiClient(http, url);
      calls.call("PATCH", "/admin/settings", KEY, Map.of("link_previews", true)).requireSuccess();
      URI page = site.page("/", "<title>Misnested</title>" + TestSite.misnestedHtml());
      for (int i = 0; i < CALLERS; i++) {
        api.as(token).send(room, UUID.randomUUID(), page + "page" + i);
      }
      await()
          .until(
              () ->
                  calls.get("/rooms/" + room + "/messages", token).body().findValues("title").size()
                      == CALLERS);
    }
  }

  private void patchGroup(List<String> users) {
    ScimClient scim = new ScimClient(url, KEY);
    String group = "/Groups/" + scim.create("/Groups", "{'displayName':'Staff'}");
    assertThat(
            scim.patch(
                    group,
                    "{'op':'add','path':'members','value':[" + join(users, "{'value':'#'}") + "]}")
                .status())
        .isEqualTo(204);
    assertThat(scim.get(group).json().path("members")).hasSize(users.size());
    assertThat(
            scim.patch(group, join(users, "{'op':'remove','path':'members[value eq \\'#\\']'}"))
                .status())
        .isEqualTo(204);
    assertThat(scim.get(group).json().path("members")).isEmpty();
  }

  private static String join(List<String> users, String template) {
    return users.stream().map(id -> template.replace("#", id)).collect(Collectors.joining(","));
  }

  private static String fill(String start, String item, String end, int bytes) {
    return start + item.repeat(bytes / item.getBytes(UTF_8).length) + end;
  }

  private JsonNode create(String path, String token) {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return new PlainApiClient(http, url).call("POST", path, token, Map.of("name", "test")).body();
    }
  }

  /**
   * At least one caller must get the status. The others may be asked to try again. Single quotes in
   * the body stand for double quotes.
   */
  private void sendConcurrently(String path, String token, String body, int status) {
    byte[] bytes = body.replace('\'', '"').getBytes(UTF_8);
    String head =
        "POST %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n"
            .formatted(url.resolve(path).getPath(), token, bytes.length);

    var responses =
        Stream.generate(
                () ->
                    CompletableFuture.supplyAsync(
                        () -> exchange(head, bytes), Thread::startVirtualThread))
            .limit(CALLERS)
            .toList();
    List<Integer> statuses = responses.stream().map(CompletableFuture::join).toList();

    assertThat(statuses).as(path).contains(status).isSubsetOf(status, 429, 503);
  }

  /** Returns the status. */
  private int exchange(String head, byte[] body) {
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(head.getBytes(UTF_8));
      try {
        socket.getOutputStream().write(body);
      } catch (SocketException _) {
        // After an early response, the server discards the rest of a body only for a few seconds.
      }
      socket.getInputStream().skipNBytes("HTTP/1.1 ".length());
      return Integer.parseInt(new String(socket.getInputStream().readNBytes(3), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
