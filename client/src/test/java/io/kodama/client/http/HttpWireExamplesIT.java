package io.kodama.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.client.fake.WireExamples;
import io.kodama.client.fake.WireJson;
import io.kodama.client.frame.Button;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.PostPage;
import io.kodama.client.http.StubServer.StubResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies each call's request and response bodies against the examples in {@code docs/wire}. */
class HttpWireExamplesIT {

  /** Response fields that this client's records omit. */
  private static final Set<String> IGNORED_FIELDS =
      Set.of(
          "created_at",
          "joined",
          "archived",
          "events_from",
          "asked",
          "admin",
          "bot",
          "former",
          "deactivated",
          "reading",
          "picture_url",
          "status",
          "working_hours",
          "sent_to",
          "undeliverable",
          "last_rev",
          "unread_mentions",
          "unread_threads",
          "notification_settings",
          "last_message");

  /** Profile fields that this client does not send. It only changes the display name. */
  private static final Set<String> IGNORED_PROFILE_FIELDS =
      Set.of("reading", "status", "working_hours");

  /**
   * Invokes an API call with an example's request fields. Returns null if the call has no response
   * body.
   */
  @FunctionalInterface
  private interface ApiCall {
    @Nullable Object invoke(KodamaApi api, JsonNode body);
  }

  /** The calls that this client implements, by {@code operationId}. */
  private static final Map<String, ApiCall> CALLS =
      Map.ofEntries(
          entry(
              "register",
              (api, b) ->
                  api.register(
                      text(b, "username"),
                      text(b, "password"),
                      orNull(b, "display_name"),
                      orNull(b, "device_id"),
                      orNull(b, "invite"))),
          entry(
              "login",
              (api, b) ->
                  api.login(text(b, "username"), text(b, "password"), orNull(b, "device_id"))),
          entry(
              "resetPassword",
              (api, b) ->
                  api.resetPassword(text(b, "code"), text(b, "password"), text(b, "device_id"))),
          entry("makeReset", (api, b) -> api.admin().resetPassword("1")),
          entry("refresh", (api, b) -> api.refresh(text(b, "refresh_token"))),
          entry("logout", (api, b) -> withoutResult(() -> api.logout(text(b, "refresh_token")))),
          entry("listSignIns", (api, b) -> api.account().signIns()),
          entry("getPush", (api, b) -> api.account().pushOffer()),
          entry("listDevices", (api, b) -> api.account().devices()),
          entry("getNotificationSettings", (api, b) -> api.account().notifications()),
          entry(
              "putNotificationSettings",
              (api, b) -> withoutResult(() -> api.account().setNotifications(notifications(b)))),
          entry("getUser", (api, b) -> api.user("1")),
          entry("getSelf", (api, b) -> api.me()),
          entry("changeSelf", (api, b) -> api.rename(text(b, "display_name"))),
          entry("findUsers", (api, b) -> api.findUsers("a", null)),
          entry("getPresence", (api, b) -> api.presence("1")),
          entry("createRoom", (api, b) -> api.createRoom(room(b))),
          entry("listRooms", (api, b) -> api.rooms(null, null)),
          entry("getRoom", (api, b) -> api.room("5")),
          entry(
              "changeRoom",
              (api, b) ->
                  b.has("name")
                      ? api.renameRoom("5", text(b, "name"))
                      : b.has("events_from")
                          ? api.allowEvents("5", EventsFrom.BACKEND)
                          : api.archiveRoom("5", b.get("archived").booleanValue())),
          entry("findChannels", (api, b) -> api.channels(null)),
          entry("listMembers", (api, b) -> api.members("5", null, null)),
          entry("listEvents", (api, b) -> api.events("5", null, null, null)),
          entry("putMember", (api, b) -> withoutResult(() -> api.putMember("5", "1", Role.MEMBER))),
          entry(
              "sendMessage",
              (api, b) ->
                  b.has("buttons")
                      ? api.bots().send(WireJson.readPost("5", b), buttons(b))
                      : b.path("message_type").isTextual()
                          ? api.send(WireJson.readPost("5", b))
                          : api.send(
                              "5",
                              UUID.fromString(text(b, "client_id")),
                              text(b, "content"),
                              null)),
          entry("listCommands", (api, b) -> api.bots().commands("5")),
          entry(
              "runCommand",
              (api, b) -> botResponse(api.bots().run("5", text(b, "name"), text(b, "text")))),
          entry("pressButton", (api, b) -> botResponse(api.bots().press("5", 12, "take"))),
          entry(
              "listMessages",
              (api, b) -> {
                PostPage page = api.posts().read("5", PostRange.around(12).limit(3));
                return WireJson.writePage("5", page)
                    .put("has_before", page.hasBefore())
                    .put("has_after", page.hasAfter());
              }),
          entry("getMessage", (api, b) -> api.posts().get("5", 12)),
          entry(
              "editMessage",
              (api, b) -> api.posts().edit("5", 12, text(b, "content"), b.get("rev").longValue())),
          entry("listReactions", (api, b) -> api.posts().reactors("5", 12, "👍", 2, "3")),
          entry("listPins", (api, b) -> api.posts().pins("5")),
          entry(
              "listChanges",
              (api, b) -> WireJson.writeChanges(api.posts().changes("5", 3, 1L, null))),
          entry("sendFile", (api, b) -> api.files().send("5", "花見.jpg", "{}".getBytes(UTF_8))),
          entry("listFiles", (api, b) -> files(api.files().list("5", null, null))),
          entry("linkFiles", (api, b) -> api.files().links(texts(b.get("file_ids")))),
          entry("countFiles", (api, b) -> api.admin().files()),
          entry("countOwnFiles", (api, b) -> api.files().stored()),
          entry("listEmoji", (api, b) -> api.emoji().list()),
          entry("putEmoji", (api, b) -> api.emoji().put("shipit", "{}".getBytes(UTF_8))),
          entry("deleteEmoji", (api, b) -> withoutResult(() -> api.emoji().remove("shipit"))),
          entry(
              "markRead",
              (api, b) -> withoutResult(() -> api.markRead("5", b.get("seq").longValue()))),
          entry(
              "markUnread",
              (api, b) -> withoutResult(() -> api.markUnread("5", b.get("seq").longValue()))),
          entry("listMentions", (api, b) -> api.mentions(null, null)),
          entry("listSaved", (api, b) -> api.saved(null, null)),
          entry(
              "searchMessages", (api, b) -> searchResults(api.posts().search(PostSearch.of("満開")))),
          entry("listThreads", (api, b) -> api.posts().threads(null, null)),
          entry(
              "markThreadRead",
              (api, b) ->
                  withoutResult(
                      () -> api.posts().markThreadRead("1", 1, b.get("seq").longValue()))),
          entry("getCursors", (api, b) -> api.cursors("phone-1")),
          entry(
              "putCursors",
              (api, b) -> {
                Map<String, Long> cursors = new TreeMap<>();
                b.get("cursors")
                    .properties()
                    .forEach(c -> cursors.put(c.getKey(), c.getValue().longValue()));
                return withoutResult(() -> api.putCursors(text(b, "device_id"), cursors));
              }),
          entry(
              "invite",
              (api, b) ->
                  api.invite(
                      texts(b.path("room_ids")),
                      b.has("expires_in") ? Duration.ofSeconds(b.get("expires_in").asLong()) : null,
                      b.has("uses") ? b.get("uses").asInt() : null)),
          entry("listInvites", (api, b) -> api.invites()),
          entry("getInvitation", (api, b) -> api.invitation("4bxl0k3w8qk1t9z5")),
          entry("listPeople", (api, b) -> api.admin().people("a", null, null)),
          entry(
              "changePerson",
              (api, b) ->
                  api.admin()
                      .changePerson(
                          "1",
                          new PersonChange(
                              text(b, "display_name"),
                              text(b, "email"),
                              b.get("admin").booleanValue(),
                              b.get("deactivated").booleanValue()))),
          entry("getSettings", (api, b) -> api.admin().settings()),
          entry(
              "changeSettings",
              (api, b) ->
                  api.admin()
                      .changeSettings(
                          new SettingsChange(
                              text(b, "name"),
                              Registration.INVITE,
                              Circle.ADMINS,
                              Circle.MEMBERS,
                              b.get("edit_window_s").asLong(),
                              b.get("max_file_size").asLong(),
                              b.get("retention_days").asInt(),
                              RuledBy.OWNERS,
                              texts(b.get("email_domains")),
                              b.get("file_quota").asLong(),
                              b.get("file_quota_per_person").asLong()))),
          entry("listAudit", (api, b) -> api.admin().audit(null, null)),
          entry("getStats", (api, b) -> api.stats()),
          entry(
              "createUsers",
              (api, b) ->
                  b.has("reject_existing")
                      ? api.admin().createNewUsers(users(b.get("users")))
                      : api.admin().createUsers(users(b.get("users")))),
          entry(
              "issueTokens",
              (api, b) ->
                  api.admin()
                      .createTokens(
                          texts(b.get("user_ids")),
                          Duration.ofSeconds(b.get("expires_in").longValue()))),
          entry(
              "createRooms",
              (api, b) -> {
                List<NewRoom> rooms = new ArrayList<>();
                b.get("rooms").forEach(wanted -> rooms.add(room(wanted)));
                return api.admin().createRooms(rooms);
              }),
          entry(
              "sendEvents",
              (api, b) -> {
                List<NewEvent> events = new ArrayList<>();
                for (JsonNode one : b.get("events")) {
                  String data = one.get("data").toString();
                  NewEvent event = NewEvent.of(text(one, "room_id"), text(one, "name"), data);
                  events.add(one.has("keep") ? event.kept() : event);
                }
                return withoutResult(() -> api.admin().sendEvents(events));
              }));

  private final StubServer server = new StubServer();

  @AfterEach
  void close() {
    server.close();
  }

  static Stream<JsonNode> exchanges() {
    return WireExamples.of("http.json")
        .filter(example -> CALLS.containsKey(example.get("operation").textValue()));
  }

  @ParameterizedTest
  @MethodSource("exchanges")
  void shouldEncodeRequestAndParseResponse(JsonNode example) {
    int status = example.get("status").intValue();
    JsonNode response = example.path("answer");
    server.respondWith(
        response.isMissingNode()
            ? new StubResponse(status, "", "", "")
            : StubResponse.json(status, response.toString()));
    ApiCall call = Objects.requireNonNull(CALLS.get(example.get("operation").textValue()));
    KodamaApi api = KodamaApi.at(server.uri());

    if (status >= 400) {
      ProblemException problem =
          catchThrowableOfType(
              ProblemException.class, () -> call.invoke(api, example.path("request")));
      assertThat(problem.status()).isEqualTo(status);
      assertThat(problem.code()).isEqualTo(text(response, "code"));
      if (response.has("message")) {
        Post present = Objects.requireNonNull(problem.present());
        assertThat(
                WireExamples.differences(
                    response.get("message"), WireJson.write(present), Set.of()))
            .isEmpty();
      }
      return;
    }
    Object read = call.invoke(api, example.path("request"));

    if (example.has("request")) {
      JsonNode written = server.requests().getFirst().body();
      assertThat(WireExamples.differences(example.get("request"), written, IGNORED_PROFILE_FIELDS))
          .isEmpty();
    }
    if (read != null) {
      JsonNode meaning = (example.has("means") ? example.get("means") : response).deepCopy();
      // This client reads the mentions of a message, but not those of a room.
      meaning
          .findParents("unread_mentions")
          .forEach(room -> ((ObjectNode) room).remove("mentions"));
      assertThat(differences(meaning, read)).isEmpty();
    }
  }

  /** Compares a result with an example. A list result corresponds to the response's only field. */
  private static List<String> differences(JsonNode meaning, Object read) {
    if (!(read instanceof List<?> list)) {
      return WireExamples.differences(meaning, WireJson.write(read), IGNORED_FIELDS);
    }
    JsonNode expected = meaning.elements().next();
    assertThat(list).hasSize(expected.size());
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < list.size(); i++) {
      JsonNode one = expected.get(i);
      if (list.get(i) instanceof String id) {
        assertThat(one.elements().next().textValue()).isEqualTo(id);
      } else {
        differences.addAll(
            WireExamples.differences(one, WireJson.write(list.get(i)), IGNORED_FIELDS));
      }
    }
    return differences;
  }

  /** Converts to the wire format, in which the file's fields are flattened. */
  private static ObjectNode files(FilePage page) {
    ObjectNode response = WireJson.write(page);
    response
        .get("files")
        .forEach(
            file -> ((ObjectNode) file).setAll((ObjectNode) ((ObjectNode) file).remove("file")));
    return response;
  }

  /** Converts to the wire format, in which the matches are pairs in a field of the message. */
  private static ObjectNode searchResults(FoundPage page) {
    ObjectNode response = WireJson.write(page);
    ArrayNode messages = response.putArray("messages");
    for (FoundPost found : page.messages()) {
      ObjectNode message = messages.addObject().setAll(WireJson.write(found.message()));
      if (!found.matches().isEmpty()) {
        ArrayNode matches = message.putArray("matches");
        found.matches().forEach(match -> matches.addArray().add(match.from()).add(match.to()));
      }
    }
    return response;
  }

  private static List<Button> buttons(JsonNode body) {
    List<Button> buttons = new ArrayList<>();
    body.get("buttons")
        .forEach(
            one ->
                buttons.add(new Button(text(one, "id"), text(one, "label"), orNull(one, "style"))));
    return buttons;
  }

  /** Converts a bot response to the wire format. */
  private static Map<String, String> botResponse(@Nullable String text) {
    return text == null ? Map.of() : Map.of("text", text);
  }

  private static @Nullable Object withoutResult(Runnable call) {
    call.run();
    return null;
  }

  private static String text(JsonNode body, String name) {
    return body.required(name).textValue();
  }

  private static @Nullable String orNull(JsonNode body, String name) {
    return body.path(name).textValue();
  }

  private static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(text -> texts.add(text.textValue()));
    return texts;
  }

  private static NewRoom room(JsonNode wanted) {
    RoomType type = RoomType.valueOf(text(wanted, "room_type").toUpperCase(Locale.ROOT));
    return new NewRoom(
        type,
        orNull(wanted, "name"),
        texts(wanted.path("member_ids")),
        orNull(wanted, "external_id"));
  }

  private static NotificationSettings notifications(JsonNode body) {
    JsonNode quiet = body.required("quiet_hours");
    List<Integer> days = new ArrayList<>();
    quiet.path("days").forEach(day -> days.add(day.intValue()));
    return new NotificationSettings(
        text(body, "level"),
        new NotificationSettings.QuietHours(
            text(quiet, "from"), text(quiet, "to"), text(quiet, "time_zone"), days));
  }

  private static List<NewUser> users(JsonNode list) {
    List<NewUser> users = new ArrayList<>();
    list.forEach(
        user ->
            users.add(
                new NewUser(
                    text(user, "username"),
                    orNull(user, "display_name"),
                    orNull(user, "external_id"))));
    return users;
  }
}
