package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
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
import org.junit.jupiter.api.Test;

/** Tests the MCP endpoint with the official client library, in both protocol versions. */
public class AssistantsIT {

  private static final ObjectMapper JSON = new JsonMapper();

  private final ApiFixture api = ApiFixture.shared();
  private final Person ann = api.person();
  private final RoomId room = api.group(ann);

  private Reply letIn(Person person) {
    Reply added = person.post("/auth/assistants", Map.of("name", "Desk"));
    assertThat(added.status()).as(added.body()).isEqualTo(201);
    assertThat(added.text("url")).endsWith("/api/v1/mcp");
    return added;
  }

  private static McpSyncClient standalone(Reply added) {
    return io.modelcontextprotocol.modern.client.McpClient.sync(
            HttpClientMcpTransport.builder(URI.create(added.text("url")))
                .jsonMapper(new JacksonMcpJsonMapper(new JsonMapper()))
                .requestCustomizer(
                    McpHttpRequestCustomizer.fromSync(
                        (request, headers, context) ->
                            headers.set("Authorization", "Bearer " + added.text("token"))))
                .build())
        .build();
  }

  @Test
  void shouldDoWhatThePersonMay() throws Exception {
    McpSyncClient assistant = standalone(letIn(ann));

    assertThat(assistant.listTools().list().tools())
        .extracting(io.modelcontextprotocol.modern.McpSchema.Tool::name)
        .contains("find_messages", "read_messages", "send_message");
    var sent =
        assistant
            .tool("send_message")
            .arguments(Map.of("room_id", room.toString(), "content", "by hand of the desk"))
            .call();
    assertThat(sent.isError()).as(sent.toString()).isNotEqualTo(true);

    await()
        .until(
            () ->
                assistant
                    .tool("read_messages")
                    .arguments(Map.of("room_id", room.toString(), "limit", 5))
                    .call()
                    .toString()
                    .contains("by hand of the desk"));
    Person ben = api.person();
    var refused =
        assistant
            .tool("read_messages")
            .arguments(Map.of("room_id", api.group(ben).toString()))
            .call();
    assertThat(refused.isError()).isTrue();
    assertThat(refused.toString()).contains("not_found");
  }

  @Test
  void shouldSpeakWithThoseWhoIntroduceThemselves() {
    Reply added = letIn(ann);
    URI url = URI.create(added.text("url"));
    var transport =
        HttpClientStreamableHttpTransport.builder(url.resolve("/").toString())
            .endpoint(url.getPath())
            .jsonMapper(new JacksonMcpJsonMapper(new JsonMapper()))
            .addHttpRequestCustomizer(
                (builder, method, endpoint, body, context) ->
                    builder.header("Authorization", "Bearer " + added.text("token")))
            .build();
    try (var assistant = McpClient.sync(transport).build()) {
      assertThat(assistant.initialize().serverInfo().name()).isEqualTo("kodama");
      assertThat(assistant.listTools().tools()).hasSize(7);
      var found =
          assistant.callTool(McpSchema.CallToolRequest.builder("list_conversations").build());
      assertThat(found.toString()).contains(room.toString());
    }
  }

  @Test
  void shouldBeShutOutAgain() throws Exception {
    Reply added = letIn(ann);
    McpSyncClient assistant = standalone(added);
    assistant.listTools().list();
    assertThat(ann.get("/auth/assistants").json().at("/assistants/0/name").textValue())
        .isEqualTo("Desk");
    assertThat(api.client.call(added.text("token"), "GET", "/rooms").status())
        .as("the token opens nothing else")
        .isEqualTo(401);

    String one = "/auth/assistants/" + added.text("assistant_id");
    assertThat(api.person().delete(one).status()).isEqualTo(404);
    assertThat(ann.delete(one).status()).isEqualTo(204);

    assertThatThrownBy(() -> assistant.listTools().skipCache().list()).isNotNull();
    assertThat(api.client.call(added.text("token"), "POST", "/mcp", Map.of()).status())
        .isEqualTo(401);
  }

  @Test
  void shouldRefuseWhatIsNoMessageOfTheProtocol() throws Exception {
    String token = letIn(ann).text("token");

    for (Object body : List.of("null", Map.of(), List.of(), Map.of("jsonrpc", "2.0"))) {
      Reply reply = api.client.call(token, "POST", "/mcp", body);
      assertThat(reply.status()).as(JSON.writeValueAsString(body)).isEqualTo(400);
    }
    assertThat(api.client.call(token, "GET", "/mcp").status()).isEqualTo(405);
  }
}
