package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.modern.client.McpSyncClient;
import io.modelcontextprotocol.modern.client.transport.HttpClientMcpTransport;
import io.modelcontextprotocol.modern.client.transport.McpHttpRequestCustomizer;
import io.modelcontextprotocol.spec.McpSchema;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests the MCP endpoint with the official client library, in both protocol versions. */
public class McpIT {

  private static final ObjectMapper JSON = new JsonMapper();

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);

  private TestResponse createMcpToken(ApiUser person) {
    TestResponse added = person.post("/auth/assistants", Map.of("name", "Desk"));
    assertThat(added.status()).as(added.body()).isEqualTo(201);
    assertThat(added.text("url")).endsWith("/api/v1/mcp");
    return added;
  }

  private static McpSyncClient statelessClient(TestResponse added) {
    return io.modelcontextprotocol.modern.client.McpClient.sync(
            HttpClientMcpTransport.builder(URI.create(added.text("url")))
                .jsonMapper(new JacksonMcpJsonMapper(new JsonMapper()))
                .requestCustomizer(
                    McpHttpRequestCustomizer.fromSync(
                        (request, headers, context) -> {
                          headers.set("Authorization", "Bearer " + added.text("token"));
                          headers.set("Accept-Encoding", "gzip");
                        }))
                .build())
        .build();
  }

  @Test
  void shouldActWithPermissionsOfUser() throws Exception {
    McpSyncClient mcpClient = statelessClient(createMcpToken(ann));

    assertThat(mcpClient.listTools().list().tools())
        .extracting(io.modelcontextprotocol.modern.McpSchema.Tool::name)
        .contains("find_messages", "read_messages", "send_message");
    var sent =
        mcpClient
            .tool("send_message")
            .arguments(Map.of("room_id", room.toString(), "content", "by hand of the desk"))
            .call();
    assertThat(sent.isError()).as(sent.toString()).isNotEqualTo(true);

    await()
        .until(
            () ->
                mcpClient
                    .tool("read_messages")
                    .arguments(Map.of("room_id", room.toString(), "limit", 5))
                    .call()
                    .toString()
                    .contains("by hand of the desk"));
    ApiUser ben = api.createUser();
    var rejected =
        mcpClient
            .tool("read_messages")
            .arguments(Map.of("room_id", api.createGroup(ben).toString()))
            .call();
    assertThat(rejected.isError()).isTrue();
    assertThat(rejected.toString()).contains("not_found");
  }

  @Test
  void shouldReadALongPageForAClientThatAcceptsGzip() {
    String text = "long🌸".repeat(500);
    ann.post("/rooms/" + room + "/messages", ApiFixture.newMessage(text));

    var page =
        statelessClient(createMcpToken(ann))
            .tool("read_messages")
            .arguments(Map.of("room_id", room.toString()))
            .call();

    assertThat(page.isError()).isNotEqualTo(true);
    assertThat(page.toString()).contains("long");
  }

  @Test
  void shouldFindOnlyVisibleUsersForGuest() {
    ApiUser guest = api.createGuest();
    ApiUser hidden = api.createUser();
    api.createGroup(ann, guest);
    McpSyncClient mcpClient = statelessClient(createMcpToken(guest));

    for (ApiUser user : List.of(ann, hidden)) {
      String found =
          mcpClient
              .tool("find_people")
              .arguments(Map.of("query", user.username()))
              .call()
              .toString();
      assertThat(found.contains(user.username())).as(found).isEqualTo(user.equals(ann));
    }
  }

  @Test
  void shouldSupportClientsThatInitializeSession() {
    TestResponse added = createMcpToken(ann);
    URI url = URI.create(added.text("url"));
    var transport =
        HttpClientStreamableHttpTransport.builder(url.resolve("/").toString())
            .endpoint(url.getPath())
            .jsonMapper(new JacksonMcpJsonMapper(new JsonMapper()))
            .addHttpRequestCustomizer(
                (builder, method, endpoint, body, context) ->
                    builder.header("Authorization", "Bearer " + added.text("token")))
            .build();
    try (var mcpClient = McpClient.sync(transport).build()) {
      assertThat(mcpClient.initialize().serverInfo().name()).isEqualTo("kodama");
      assertThat(mcpClient.listTools().tools()).hasSize(14);
      var found =
          mcpClient.callTool(McpSchema.CallToolRequest.builder("list_conversations").build());
      assertThat(found.toString()).contains(room.toString());
    }
  }

  @Test
  void shouldRejectTokenAfterRevocation() throws Exception {
    TestResponse added = createMcpToken(ann);
    McpSyncClient mcpClient = statelessClient(added);
    mcpClient.listTools().list();
    assertThat(ann.get("/auth/assistants").json().at("/assistants/0/name").textValue())
        .isEqualTo("Desk");
    assertThat(api.client.call(added.text("token"), "GET", "/rooms").status())
        .as("the token is valid only for MCP")
        .isEqualTo(401);

    String one = "/auth/assistants/" + added.text("assistant_id");
    assertThat(api.createUser().delete(one).status()).isEqualTo(404);
    assertThat(ann.delete(one).status()).isEqualTo(204);

    assertThatThrownBy(() -> mcpClient.listTools().skipCache().list()).isNotNull();
    assertThat(api.client.call(added.text("token"), "POST", "/mcp", Map.of()).status())
        .isEqualTo(401);
  }

  @Test
  void shouldRejectInvalidProtocolMessages() throws Exception {
    String token = createMcpToken(ann).text("token");

    for (Object body : List.of("null", Map.of(), List.of(), Map.of("jsonrpc", "2.0"))) {
      TestResponse reply = api.client.call(token, "POST", "/mcp", body);
      assertThat(reply.status()).as(JSON.writeValueAsString(body)).isEqualTo(400);
    }
    assertThat(api.client.call(token, "GET", "/mcp").status()).isEqualTo(405);
  }

  @Test
  void shouldApplySlowModeAndBlockedWords() {
    ApiUser owner = api.createUser();
    RoomId slow = api.createGroup(owner, ann);
    owner.patch("/rooms/" + slow, Map.of("slow_mode_s", 3_600));
    api.admin().patch("/admin/settings", Map.of("blocked_words", List.of("plonk")));
    McpSyncClient mcpClient = statelessClient(createMcpToken(ann));
    UnaryOperator<String> send =
        content ->
            mcpClient
                .tool("send_message")
                .arguments(Map.of("room_id", slow.toString(), "content", content))
                .call()
                .toString();

    assertThat(send.apply("plonk")).contains("blocked_word");
    assertThat(send.apply("first")).contains("accepted");
    assertThat(send.apply("second")).contains("Slow mode");
  }
}
