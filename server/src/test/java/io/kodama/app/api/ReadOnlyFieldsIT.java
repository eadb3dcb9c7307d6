package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.SharedRows;
import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.core.rest.Api;
import io.kodama.docs.ApiSpecification;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Sends each field that the OpenAPI description has in a resource, but not in the request that
 * updates it.
 */
class ReadOnlyFieldsIT {
  /** The responses of these operations are not the resource that the request writes. */
  private static final Set<String> EXEMPT = Set.copyOf(SharedRows.UPDATES_WITHOUT_RESOURCE.lines());

  private static final String SCHEMA = "/content/application~1json/schema";
  private static final ApiSpecification SPECIFICATION = ApiSpecification.lenient("openapi.yaml");

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser admin = api.admin();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(admin, ann);
  private final List<String> created = new ArrayList<>(List.of("/rooms/" + room));

  @AfterEach
  void deleteResources() {
    created.reversed().forEach(admin::delete);
  }

  private static Set<String> fields(JsonNode schema) {
    Set<String> names = new TreeSet<>();
    schema.path("properties").fieldNames().forEachRemaining(names::add);
    if (schema.has("$ref")) {
      names.addAll(fields(SPECIFICATION.at(schema.get("$ref").asText().replaceFirst(".*#", ""))));
    }
    for (String keyword : List.of("allOf", "oneOf", "anyOf")) {
      schema.path(keyword).forEach(part -> names.addAll(fields(part)));
    }
    return names;
  }

  private static Set<String> requestFields(String operation) {
    return fields(SPECIFICATION.at(operation + "/requestBody" + SCHEMA));
  }

  private static Set<String> responseFields(String operation) {
    return fields(SPECIFICATION.resolve(SPECIFICATION.at(operation + "/responses/200")).at(SCHEMA));
  }

  private String create(String collection, String idField, Map<String, ?> body) {
    created.add(collection + "/" + admin.post(collection, body).text(idField));
    return created.getLast();
  }

  /** Returns the path of an existing resource. */
  private String instance(String path) {
    return switch (path) {
      case "/admin/bots/{user_id}" ->
          create(
              "/admin/bots",
              "user_id",
              Map.of("username", api.newUsername(), "display_name", "Bot"));
      case "/admin/reports/{report_id}" -> {
        String report =
            "/admin/reports/"
                + ann.post("/rooms/" + room + "/messages/1/report", Map.of("reason", "Spam"))
                    .text("report_id");
        admin.patch(report, Map.of("state", "closed"));
        yield report;
      }
      default -> {
        String template =
            path.replace("{room_id}", room.toString())
                .replace("{user_id}", ann.id())
                .replace("{seq}", "1");
        String resource = new RequestScene(api, admin, room).expand(template);
        if (!resource.equals(template)) {
          created.add(resource);
        }
        yield resource;
      }
    };
  }

  @Test
  void shouldRejectEveryFieldThatAnUpdateDoesNotWrite() {
    ApiFixture.sendMessages(admin, room, 1);
    Map<String, String> replies = new TreeMap<>();
    for (Operation operation : api.description().operations()) {
      String path = operation.path().replace(Api.BASE, "");
      Set<String> written = requestFields(operation.pointer());
      if (!operation.method().matches("PUT|PATCH") || written.isEmpty() || EXEMPT.contains(path)) {
        continue;
      }
      Set<String> others = responseFields(operation.pointer());
      others.addAll(responseFields(operation.pointer().replaceFirst("\\w+$", "get")));
      others.removeAll(written);
      String target = others.isEmpty() ? path : instance(path);
      for (String field : others) {
        replies.put(
            operation.name() + " " + field,
            api.client
                .call(admin.token(), operation.method(), target, Map.of(field, "other"))
                .body());
      }
    }

    assertThat(replies).hasSizeGreaterThan(100);
    replies.values().removeIf(reply -> reply.contains("cannot be changed by this operation"));
    assertThat(replies).as("Write these fields, or declare them with Endpoint.readOnly").isEmpty();
  }

  @Test
  void shouldRejectEveryFieldThatOnlyAnUpdateWrites() {
    Set<String> later = requestFields("/paths/~1rooms~1{room_id}/patch");
    Set<String> atOnce = requestFields("/paths/~1rooms/post");
    Set<String> inBulk =
        fields(SPECIFICATION.at("/components/schemas/NewRooms/properties/rooms/items"));
    for (String field : later) {
      Map<String, String> body = Map.of("room_type", "channel", field, "other");
      if (!atOnce.contains(field)) {
        assertThat(ann.post("/rooms", body).body()).contains(field + " cannot be set");
      }
      if (!inBulk.contains(field)) {
        assertThat(admin.post("/admin/rooms", Map.of("rooms", List.of(body))).body())
            .contains(field + " cannot be set");
      }
    }
    later = requestFields("/paths/~1admin~1users~1{user_id}/patch");
    later.removeAll(
        fields(SPECIFICATION.at("/components/schemas/NewUsers/properties/users/items")));
    for (String field : later) {
      assertThat(provision(api.newUsername(), field, true).body())
          .contains(field + " cannot be set");
    }

    String name = api.newUsername();
    provision(name, "email", name + "@example.org");
    assertThat(admin.get("/admin/users?query=" + name).fieldValues("users", "email"))
        .containsExactly(name + "@example.org");
  }

  @Test
  void shouldAcceptUnchangedValuesThatTheResourceDoesNotReturn() {
    String path = "/rooms/" + room;
    String name = api.newUsername();
    String user = provision(name, "external_id", name).fieldValues("users", "user_id").getFirst();
    api.updateUser(ann, "email", name + "@example.org");
    admin.patch(path, Map.of("topic", "Vases"));

    assertAcceptsOnly(admin, path, "member_ids", List.of(ann.id()), List.of(user));
    assertAcceptsOnly(admin, path, "owner_id", admin.id(), ann.id());
    assertAcceptsOnly(admin, "/admin" + path, "topic", "Vases", "Cups");
    assertAcceptsOnly(admin, "/admin" + path, "posts_from", "members", "admins");
    assertAcceptsOnly(admin, "/admin" + path, "members_manage", false, true);
    assertAcceptsOnly(admin, "/admin/users/" + user, "external_id", name, "other");
    assertAcceptsOnly(ann, "/users/me", "email", name + "@example.org", "other@example.org");
  }

  private static void assertAcceptsOnly(
      ApiUser caller, String path, String field, Object current, Object other) {
    assertThat(caller.patch(path, Map.of(field, current)).status()).as(field).isEqualTo(200);
    assertThat(caller.patch(path, Map.of(field, other)).status()).as(field).isEqualTo(422);
  }

  @Test
  void shouldAcceptTheBodyThatCreatedAMessage() {
    ApiFixture.sendMessages(admin, room, 1);
    String path = "/rooms/" + room + "/messages";
    Map.of(
            "confirm",
            true,
            "forward",
            Map.of("room_id", room.toString(), "seq", 1),
            "poll",
            Map.of("options", List.of("Yes", "No")))
        .forEach(
            (option, value) -> {
              Map<String, Object> body =
                  Map.of("client_id", UUID.randomUUID(), "content", "Hello", option, value);
              assertThat(ann.post(path, body).status()).isEqualTo(202);
              TestResponse reply =
                  ann.patch(path + "/" + ann.get("/rooms/" + room).text("last_seq"), body);
              assertThat(reply.status()).as(reply.body()).isEqualTo(200);
            });
  }

  private TestResponse provision(String username, String field, Object value) {
    return admin.post(
        "/admin/users", Map.of("users", List.of(Map.of("username", username, field, value))));
  }

  private String sendPoll() {
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage("Tea?"));
    body.put("poll", Map.of("options", List.of("Yes", "No")));
    body.put("confirm", true);
    admin.post("/rooms/" + room + "/messages", body);
    return "/rooms/" + room + "/messages/1";
  }

  private void assertRejectsChange(String path, JsonNode resource, String field, Object value) {
    ObjectNode changed = resource.deepCopy();
    changed.putPOJO(field, value);
    assertThat(admin.patch(path, changed).body()).contains(field + " cannot be changed");
  }

  @Test
  void shouldRejectAChangedPartOfAMessageThatIsSentBack() {
    String path = sendPoll();
    JsonNode first = admin.get(path).json();
    ObjectNode otherPoll = first.get("poll").deepCopy();
    otherPoll.withObject("/options/0").put("text", "Never");
    ann.put(path + "/vote", Map.of("options", List.of(0)));
    JsonNode current = admin.get(path).json();

    for (JsonNode message : List.of(first, current)) {
      assertRejectsChange(path, message, "poll", otherPoll);
      assertRejectsChange(path, message, "pinned_at", "2026-01-01T00:00:00Z");
      assertRejectsChange(path, message, "edited_at", "2026-01-01T00:00:00Z");
      assertRejectsChange(path, message, "reactions", List.of(Map.of("reaction", "yes")));
    }
    assertRejectsChange(path, current, "poll", first.get("poll"));
    assertRejectsChange(path, current, "blocks", List.of(Map.of("type", "divider")));
    assertRejectsChange(path, current, "files", List.of(Map.of("file_id", "1")));
    assertThat(admin.get(path).json()).isEqualTo(current);
  }

  @Test
  void shouldAcceptAMessageThatWasReadBeforeAChange() {
    String path = sendPoll();
    Map<String, Object> reply = new HashMap<>(ApiFixture.newMessage("Yes"));
    reply.put("thread_seq", 1);
    List<Supplier<TestResponse>> changes =
        List.of(
            () -> ann.post("/rooms/" + room + "/messages", reply),
            () -> ann.put(path + "/vote", Map.of("options", List.of(0))),
            () -> ann.put(path + "/reactions/yes", ""),
            () -> ann.put(path + "/confirmation", ""),
            () -> admin.put(path + "/pin", ""),
            () -> admin.delete(path + "/pin"),
            () -> ann.delete(path + "/reactions/yes"),
            () -> ann.delete("/rooms/" + room + "/messages/2"));

    for (Supplier<TestResponse> change : changes) {
      String before = admin.get(path).body();
      MarkedRoom.ok(change.get());
      MarkedRoom.ok(admin.patch(path, before));
    }
  }

  @Test
  void shouldRejectAChangedStateInAResourceThatIsSentBack() {
    ApiFixture.sendMessages(ann, room, 1);
    String path = "/rooms/" + room;
    String scheduled = instance("/scheduled/{scheduled_id}");
    String email = "/users/me/notifications/email";
    JsonNode listed = admin.patch("/admin" + path, Map.of()).json();

    assertRejectsChange(path, admin.get(path).json(), "last_seq", 9);
    assertRejectsChange(path, admin.get(path).json(), "read_seq", 1);
    assertRejectsChange(path, admin.get(path).json(), "unread", 0);
    assertRejectsChange("/admin" + path, listed, "archived_at", "2026-01-01T00:00:00Z");
    assertRejectsChange("/admin" + path, listed, "owner", Map.of("user_id", ann.id()));
    assertRejectsChange(scheduled, admin.patch(scheduled, Map.of()).json(), "state", "failed");
    assertRejectsChange(email, admin.get(email).json(), "language_tag", "pt-BR");
    assertRejectsChange("/users/me", admin.get("/users/me").json(), "server_retention_days", 7);
  }

  @Test
  void shouldAcceptOnlyTheCurrentCredentialsOfABot() {
    JsonNode bot =
        admin
            .post(
                "/admin/bots",
                Map.of(
                    "username",
                    api.newUsername(),
                    "display_name",
                    "Bot",
                    "url",
                    "http://127.0.0.1/bot"))
            .json();
    String path = "/admin/bots/" + bot.get("user_id").asText();
    created.add(path);

    assertThat(bot.has("secret")).isTrue();
    MarkedRoom.ok(admin.patch(path, bot));
    assertRejectsChange(path, bot, "token", "chosen");
    assertRejectsChange(path, bot, "secret", "chosen");
  }

  @Test
  void shouldAcceptImageUrlsWithAnotherReaderKey() {
    SlackBot bot = SlackBot.create(api, "read", "write");
    RoomId shared = api.createGroup(ann, bot.user());
    String path = "/rooms/" + shared + "/messages/1";
    Object image =
        Map.of("type", "image", "alt_text", "Chart", "image_url", "https://charts.example/a.png");
    bot.ok(
        "chat.postMessage",
        "channel",
        SlackIds.channel(shared, RoomType.GROUP),
        "blocks",
        List.of(image));
    String read = ann.get(path).body();

    assertThat(read).contains("?key=");
    MarkedRoom.ok(bot.user().patch(path, read));
  }

  @Test
  void shouldAcceptStaleResourceThatIsSentBack() {
    ApiFixture.sendMessages(admin, room, 1);
    Map<String, JsonNode> resources = new HashMap<>();
    for (String path : List.of("/users/me", "/rooms/" + room, "/rooms/" + room + "/messages/1")) {
      resources.put(path, admin.get(path).json());
    }
    for (String template :
        List.of(
            "/admin/users/{user_id}",
            "/admin/rooms/{room_id}",
            "/admin/bots/{user_id}",
            "/admin/groups/{group_id}",
            "/scheduled/{scheduled_id}")) {
      String path = instance(template);
      resources.put(path, admin.patch(path, Map.of()).json());
    }
    ((ObjectNode) resources.get("/users/me")).put("guest", false).putNull("picture_url");
    ApiFixture.sendMessages(ann, room, 1);

    resources.forEach(
        (path, resource) -> {
          TestResponse reply = admin.patch(path, resource.toString());
          assertThat(reply.status()).as(reply.body()).isEqualTo(200);
        });
  }
}
