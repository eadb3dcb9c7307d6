package io.kodama.app.api;

import static io.kodama.app.api.AuthorisationTables.CHANNEL;
import static io.kodama.app.api.AuthorisationTables.DIRECT;
import static io.kodama.app.api.AuthorisationTables.ELSEWHERE;
import static io.kodama.app.api.AuthorisationTables.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.kodama.app.api.ApiDescription.Operation;
import io.kodama.core.rest.Api;
import io.kodama.core.store.Right;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks authorization with tables: each row is an operation, each column a caller and each cell
 * the expected status. Every operation in {@code docs/openapi.yaml} must have a row: in each room
 * table if its path has a room, and otherwise in {@link AuthorisationTables#ELSEWHERE}. Every
 * operation is also checked, without a row, to reject invalid tokens. API keys, bots and MCP tokens
 * are checked against each operation's {@code x-permission}.
 */
public class AuthorisationIT {

  /** The callers in the tables. {@code SITE} is a server administrator who is not in the room. */
  private enum Who {
    OWNER,
    ADMIN,
    MEMBER,
    FORMER,
    STRANGER,
    SITE,
    OTHER_ADMIN,
    OTHER_MEMBER
  }

  private static final String MESSAGE_TEXT = "the budget is approved";
  private static final String PRIVATE_EMAIL = "member@private.example";
  private static final String ROOM = "/rooms/{room_id}";

  private final ApiFixture api = ApiFixture.shared();
  private final Map<Who, Person> people = new EnumMap<>(Who.class);

  AuthorisationIT() {
    Iterator<Person> some = api.people(Who.values().length).iterator();
    for (Who who : Who.values()) {
      people.put(who, who == Who.SITE ? api.admin() : some.next());
    }
  }

  private static String name(String row) {
    String[] call = row.split("[|]", 2)[0].strip().split(" +|[?]", -1);
    String path = call[1].equals("/") ? "" : call[1];
    for (Who who : Who.values()) {
      path = path.replaceFirst("/" + who.name() + "$", "/{user_id}");
    }
    return call[0] + " " + path;
  }

  private List<Operation> operations(boolean ofRooms) {
    return api.description().operations().stream()
        .filter(operation -> api.description().schemes(operation).contains("access_token"))
        .filter(operation -> operation.path().startsWith(Api.BASE + ROOM) == ofRooms)
        .toList();
  }

  @Test
  void shouldHaveARowForEveryCall() {
    Set<String> elsewhere =
        operations(false).stream()
            .map(operation -> operation.name().replace(Api.BASE, ""))
            .collect(Collectors.toSet());
    Set<String> ofRooms =
        operations(true).stream()
            .map(operation -> operation.name().replace(Api.BASE + ROOM, ""))
            .collect(Collectors.toSet());

    assertThat(ELSEWHERE.lines().map(AuthorisationIT::name))
        .containsExactlyInAnyOrderElementsOf(elsewhere);
    for (String table : List.of(GROUP, CHANNEL, DIRECT)) {
      assertThat(table.lines().map(AuthorisationIT::name).collect(Collectors.toSet()))
          .isEqualTo(ofRooms);
    }
  }

  /**
   * Each request is valid except for its token. The room and other resources belong to the caller.
   */
  @TestFactory
  Stream<DynamicTest> shouldOpenNothingWithoutAGoodToken() {
    Person owner = person(Who.OWNER);
    RoomId room = api.group(owner, person(Who.MEMBER));
    Map<String, @Nullable String> tokens = new HashMap<>();
    tokens.put("none", null);
    tokens.put("expired", api.tokens.issue(owner.userId(), null, true, Duration.ofSeconds(-1)));
    tokens.put(
        "of another key",
        api.foreignTokens().issue(owner.userId(), null, true, Duration.ofHours(1)));
    tokens.put("revoked", api.revokedToken());
    tokens.put("revoked API key", api.revokedApiKey());
    tokens.put("of MCP", owner.post("/auth/assistants", Map.of("name", "Desk")).text("token"));
    Person deactivated = api.person();
    Person reactivated = api.person();
    Person former = api.person();
    api.change(deactivated, "deactivated", true);
    api.change(reactivated, "deactivated", true);
    api.change(reactivated, "deactivated", false);
    api.admin().delete("/admin/users/" + former.id());
    tokens.put("of a deactivated user", deactivated.token());
    tokens.put("from before a deactivation", reactivated.token());
    tokens.put("of a removed user", former.token());
    return Stream.of(operations(false), operations(true))
        .flatMap(List::stream)
        .flatMap(
            operation ->
                tokens.entrySet().stream()
                    .map(
                        token ->
                            dynamicTest(
                                operation.name() + " with token: " + token.getKey(),
                                () ->
                                    assertThat(
                                            call(operation, owner, room, "1", token.getValue())
                                                .status())
                                        .isEqualTo(401))));
  }

  /**
   * A caller with limited permissions.
   *
   * @param bot the bot that it is or acts for; null for an API key that acts for a human user
   * @param granted the values of {@code x-permission} that it may call
   */
  private record Limited(
      String name,
      @Nullable Person bot,
      Function<Person, Map<String, String>> headers,
      Set<String> granted) {}

  private Limited key(Set<String> granted, Right... rights) {
    String key = api.apiKey("key-" + api.newName(), rights);
    return new Limited(
        "key " + List.of(rights), null, user -> ApiClient.onBehalfOf(key, user), granted);
  }

  private static Limited bot(String name, Person bot, String... granted) {
    return new Limited(name, bot, _ -> ApiClient.authorization(bot.token()), Set.of(granted));
  }

  @TestFactory
  Stream<DynamicTest> shouldLimitApiKeysAndBotsToTheDeclaredPermission() {
    Person reader = api.newBot("read");
    String fullKey = api.apiKey("key-" + api.newName(), Right.READ, Right.WRITE);
    List<Limited> callers =
        List.of(
            key(Set.of("read", "user_read", "admin_read"), Right.READ),
            key(Set.of("write", "user_write"), Right.WRITE),
            key(Set.of("admin_manage"), Right.MANAGE),
            bot("reading bot", reader, "read"),
            bot("writing bot", api.newBot("write"), "write"),
            bot("bot", api.newBot("read", "write"), "read", "write"),
            bot(
                "issued token of a reading bot",
                api.withTokenFrom(ApiFixture.CONFIGURED_KEY, reader),
                "read"),
            new Limited(
                "key that acts for a reading bot",
                reader,
                _ -> ApiClient.onBehalfOf(fullKey, reader),
                Set.of("read", "admin_read")));
    api.change(person(Who.MEMBER), "email", PRIVATE_EMAIL);
    return Stream.of(operations(false), operations(true))
        .flatMap(List::stream)
        .map(
            operation ->
                dynamicTest(
                    operation.name(), () -> callers.forEach(caller -> check(operation, caller))));
  }

  private void check(Operation operation, Limited caller) {
    String permission = api.description().permission(operation);
    assertThat(permission).as("x-permission").isNotIn("", "public");
    boolean granted = caller.granted().contains(permission);
    Person user = granted ? api.person() : person(Who.OWNER);
    RoomId room = granted ? roomWithAMessage(user, caller.bot()) : new RoomId(1);
    boolean administrative = permission.startsWith("admin_");

    // A denied call uses no message. A granted administrative call must not change the server.
    Reply reply =
        call(
            granted ? operation : withoutMessage(operation),
            user,
            room,
            "1",
            caller.headers().apply(user),
            !administrative);

    boolean denied =
        reply.status() == 403
            && (operation.method().equals("HEAD")
                || reply.text("detail").matches(".* does not have the \\w+ right|bots cannot .*"));
    assertThat(denied).as("%s is denied: %s", caller.name(), reply.body()).isEqualTo(!granted);
    assertThat(reply.status()).as(caller.name()).isNotEqualTo(401).isLessThan(500);
    if (!administrative) {
      assertThat(reply.body()).as(caller.name()).doesNotContain(PRIVATE_EMAIL);
    }
    if (!caller.granted().contains("read")) {
      assertThat(reply.body()).as(caller.name()).doesNotContain(MESSAGE_TEXT);
    }
  }

  private static Operation withoutMessage(Operation operation) {
    String path = operation.path().replace("{message_id}", "1");
    return new Operation(operation.method(), path, operation.pointer(), operation.form());
  }

  private RoomId roomWithAMessage(Person owner, @Nullable Person bot) {
    Person member = person(Who.MEMBER);
    RoomId room = bot == null ? api.group(owner, member) : api.group(owner, member, bot);
    said(room);
    return room;
  }

  @Test
  void shouldNotActForADeactivatedOrRemovedUser() {
    Person deactivated = api.person();
    Person former = api.person();
    api.change(deactivated, "deactivated", true);
    api.admin().delete("/admin/users/" + former.id());

    for (Person user : List.of(deactivated, former)) {
      Map<String, String> headers = ApiClient.onBehalfOf(ApiFixture.CONFIGURED_KEY, user);
      assertThat(api.client.exchange("GET", "/api/v1/rooms", null, headers).status())
          .isEqualTo(422);
    }
  }

  @Test
  void shouldRequireTheReadRightForFilesAndForMessagesInResponses() {
    Person member = person(Who.MEMBER);
    Person other = api.person();
    RoomId room = api.direct(member, other);
    said(room);
    String path = "/api/v1/rooms/" + room;
    String file = member.post("/rooms/" + room + "/files?name=a", new byte[] {1}).text("file_id");
    var reader = ApiClient.onBehalfOf(api.apiKey("key-" + api.newName(), Right.READ), member);
    var writer = ApiClient.onBehalfOf(api.apiKey("key-" + api.newName(), Right.WRITE), member);
    Object direct = Map.of("room_type", "direct", "member_ids", List.of(other.id()));
    Object staleEdit = Map.of("content", "x", "rev", 0);
    member.patch("/rooms/" + room + "/messages/1", Map.of("content", MESSAGE_TEXT + "!"));

    assertThat(api.client.status("/api/v1/files/" + file, reader)).isEqualTo(200);
    assertThat(api.client.status("/api/v1/files/" + file, writer)).isEqualTo(403);
    assertThat(member.post("/rooms", direct).body()).contains(MESSAGE_TEXT);
    assertThat(api.client.exchange("POST", "/api/v1/rooms", direct, writer).body())
        .contains(room.toString())
        .doesNotContain(MESSAGE_TEXT);
    assertThat(api.client.exchange("PATCH", path + "/messages/1", staleEdit, writer).body())
        .contains("changed")
        .doesNotContain(MESSAGE_TEXT);
  }

  @TestFactory
  Stream<DynamicTest> shouldKeepTheTableOfEverythingElse() {
    Map<String, Operation> byName =
        operations(false).stream()
            .collect(Collectors.toMap(o -> o.name().replace(Api.BASE, ""), o -> o));
    return ELSEWHERE
        .lines()
        .map(
            row ->
                dynamicTest(
                    name(row),
                    () -> {
                      Operation operation = Objects.requireNonNull(byName.get(name(row)));
                      String query = row.replaceFirst("[^?|]*([?][^ ]*)?.*", "$1");
                      assertThat(elsewhere(operation, query)).containsExactly(expected(row));
                    }));
  }

  private int[] elsewhere(Operation operation, String query) {
    Person self = api.registered();
    RoomId room = api.group(self, person(Who.MEMBER));
    String signIn = self.get("/auth/sign-ins").json().at("/sign_ins/0/sign_in_id").textValue();
    Operation asked =
        new Operation(
            operation.method(), operation.path() + query, operation.pointer(), operation.form());
    List<String> tokens =
        List.of(
            self.token(),
            person(Who.STRANGER).token(),
            api.admin().token(),
            ApiFixture.CONFIGURED_KEY);
    // The caller that may delete the resource goes last, so that it still exists for the others.
    int first = operation.path().startsWith(Api.BASE + "/admin/") ? 0 : 1;
    int[] statuses = new int[tokens.size()];
    for (int turn = 0; turn < tokens.size(); turn++) {
      int column = (first + turn) % tokens.size();
      statuses[column] = call(asked, self, room, signIn, tokens.get(column)).status();
    }
    return statuses;
  }

  /** Calls an operation with its first example, using existing IDs. */
  private Reply call(
      Operation operation, Person user, RoomId room, String signIn, @Nullable String token) {
    return call(operation, user, room, signIn, ApiClient.authorization(token), true);
  }

  /**
   * Calls an operation.
   *
   * @param validBody false to send a body that is rejected once the permission is granted
   */
  private Reply call(
      Operation operation,
      Person user,
      RoomId room,
      String signIn,
      Map<String, String> headers,
      boolean validBody) {
    String path =
        operation
            .path()
            .replace("{room_id}", room.toString())
            .replace("{user_id}", user.id())
            .replace("{device_id}", "phone-1")
            .replace("{file_id}", "1")
            .replace("{upload_id}", "1")
            .replace("{sign_in_id}", signIn)
            .replace("{credential_id}", signIn)
            .replace("{identity_id}", "1")
            .replace("{passkey_id}", "1")
            .replace("{hold_id}", "0")
            .replace("{import_id}", "1")
            .replace("{export_id}", "1")
            .replace("{assistant_id}", "1")
            .replace("{webhook_id}", "1")
            .replace("{listener_id}", "1")
            .replace("{name}", "hanami")
            .replace("{button_id}", "x")
            .replace("{seq}", "1")
            .replace("{reaction}", "x")
            .replace("{message_id}", message(operation, room))
            .replace("{invite}", invite(operation, user));
    String body = api.description().exampleOfBody(operation);
    if (body != null) {
      body =
          body.replace("18236051738700", room.toString())
              .replace("18236051738624", user.id())
              .replace("18236051738625", person(Who.OTHER_MEMBER).id());
    } else if (operation.name().equals("POST " + Api.BASE + ROOM + "/files")) {
      body = "a file";
    }
    return api.client.exchange(
        operation.method(), path, validBody || body == null ? body : "{", headers);
  }

  /** Creates an invitation and returns its code, or its ID for a deletion. */
  private static String invite(Operation operation, Person user) {
    if (!operation.path().contains("{invite}")) {
      return "";
    }
    Reply made = user.post("/invites", Map.of());
    return made.text(operation.method().equals("DELETE") ? "invite_id" : "code");
  }

  /** Returns the ID of a new message in the user's room. */
  private String message(Operation operation, RoomId room) {
    return operation.path().contains("{message_id}") ? said(room).messageId().toString() : "";
  }

  private Person person(Who who) {
    return Objects.requireNonNull(people.get(who));
  }

  @TestFactory
  Stream<DynamicTest> shouldKeepTheTableOfGroups() {
    return rows(GROUP, () -> fill(api.group(person(Who.OWNER), insiders())));
  }

  @TestFactory
  Stream<DynamicTest> shouldKeepTheTableOfChannels() {
    return rows(CHANNEL, () -> fill(api.channel("channel", person(Who.OWNER), insiders())));
  }

  @TestFactory
  Stream<DynamicTest> shouldKeepTheTableOfDirectRooms() {
    RoomId room = api.direct(person(Who.MEMBER), person(Who.OTHER_MEMBER));
    return rows(DIRECT, () -> room);
  }

  private Person[] insiders() {
    return Stream.of(Who.ADMIN, Who.MEMBER, Who.FORMER, Who.OTHER_ADMIN, Who.OTHER_MEMBER)
        .map(this::person)
        .toArray(Person[]::new);
  }

  private RoomId fill(RoomId room) {
    for (Who who : List.of(Who.ADMIN, Who.OTHER_ADMIN)) {
      api.rooms.putMember(room, person(who).userId(), Role.ADMIN, ApiFixture.now());
    }
    api.rooms.removeMember(room, person(Who.FORMER).userId(), ApiFixture.now());
    return room;
  }

  private Stream<DynamicTest> rows(String table, Supplier<RoomId> rooms) {
    return table
        .lines()
        .map(
            row -> {
              List<String> call = List.of(row.split("[|]", 2)[0].strip().split(" +"));
              return dynamicTest(String.join(" ", call), () -> check(call, expected(row), rooms));
            });
  }

  private static int[] expected(String row) {
    String statuses = row.split("[|]", 2)[1].strip();
    return Arrays.stream(statuses.split(" ")).mapToInt(Integer::parseInt).toArray();
  }

  private void check(List<String> call, int[] expected, Supplier<RoomId> rooms) {
    int[] actual = new int[expected.length];
    for (int column = 0; column < expected.length; column++) {
      RoomId room = rooms.get();
      Person caller = person(Who.values()[column]);
      String path = "/rooms/" + room + (call.get(1).equals("/") ? "" : call.get(1));
      for (Who who : Who.values()) {
        path = path.replaceFirst("/" + who.name() + "$", "/" + person(who).id());
      }
      if (path.contains("{seq}")) {
        path = path.replace("{seq}", "" + said(room).seq()).replace("{reaction}", "x");
      }
      path = path.replaceAll("\\{(upload|webhook|listener|button)_id}", "1");
      actual[column] = caller.client().call(caller.token(), call.get(0), path, body(call)).status();
    }
    assertThat(actual).containsExactly(expected);
  }

  /** Appends a message from the member. */
  private Message said(RoomId room) {
    Draft draft =
        new Draft(
            room,
            person(Who.MEMBER).userId(),
            UUID.randomUUID(),
            "text",
            MESSAGE_TEXT,
            ApiFixture.now(),
            null);
    api.messages.append(List.of(draft));
    return api.messages.run(room, 1, Long.MAX_VALUE, 1_000).getLast();
  }

  private static Object body(List<String> call) {
    return switch (call.get(0) + call.get(1)) {
      case "PATCH/" -> Map.of("name", "renamed");
      case "PATCH/messages/{seq}" -> Map.of("content", "hello again");
      case "POST/messages" -> ApiFixture.message("hello");
      case "POST/read", "POST/unread", "POST/messages/{seq}/thread/read" -> Map.of("seq", 0);
      case "POST/mentions/read" -> Map.of("all", true);
      case "POST/webhooks" -> Map.of("name", "Builds");
      case "POST/commands" -> Map.of("name", "deploy", "text", "staging");
      case "POST/listeners" -> Map.of("url", "https://archive.example/chat");
      case "PUT/notifications" -> Map.of("level", "mentions");
      case "PUT/retention" -> Map.of("retention_days", 30);
      default -> call.size() > 2 ? Map.of("role", call.get(2)) : "";
    };
  }
}
