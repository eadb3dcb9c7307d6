package io.kodama.app.api;

import static io.kodama.app.api.AuthorizationTables.CHANNEL;
import static io.kodama.app.api.AuthorizationTables.DIRECT;
import static io.kodama.app.api.AuthorizationTables.GROUP;
import static io.kodama.app.api.AuthorizationTables.NON_ROOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.kodama.SharedRows;
import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.Caller;
import io.kodama.core.store.Right;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.Poll;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks authorization with tables: each row is an operation, each column a caller and each cell
 * the expected status. Every operation in {@code docs/openapi.yaml} must have a row: in each room
 * table if its path has a room, and otherwise in {@link SharedRows#AUTHORIZATION}. Every operation
 * is also checked, without a row, to reject invalid tokens. API keys, bots and MCP tokens are
 * checked against each operation's {@code x-permission}.
 */
@Tag("system")
public class AuthorizationIT {

  /** The callers in the tables. {@code SITE} is a server administrator who is not in the room. */
  private enum TestCaller {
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
  private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");
  private static final String ROOM = "/rooms/{room_id}";

  private final ApiFixture api = ApiFixture.shared();
  private final Map<TestCaller, ApiUser> users = new EnumMap<>(TestCaller.class);

  AuthorizationIT() {
    Iterator<ApiUser> some = api.createUsers(TestCaller.values().length).iterator();
    for (TestCaller who : TestCaller.values()) {
      users.put(who, who == TestCaller.SITE ? api.admin() : some.next());
    }
  }

  private static String name(String row) {
    String[] call = row.split("[|]", 2)[0].strip().split(" +|[?]", -1);
    String path = call[1].equals("/") ? "" : call[1];
    for (TestCaller who : TestCaller.values()) {
      path = path.replaceFirst("/" + who.name() + "$", "/{user_id}");
    }
    return call[0] + " " + path;
  }

  private List<Operation> operations(boolean ofRooms) {
    return api.description().operations().stream()
        .filter(operation -> api.description().securitySchemes(operation).contains("access_token"))
        .filter(operation -> operation.path().startsWith(Api.BASE + ROOM) == ofRooms)
        .toList();
  }

  @Test
  void shouldHaveRowForEveryOperation() {
    Set<String> elsewhere =
        operations(false).stream()
            .map(operation -> operation.name().replace(Api.BASE, ""))
            .collect(Collectors.toSet());
    Set<String> ofRooms =
        operations(true).stream()
            .map(operation -> operation.name().replace(Api.BASE + ROOM, ""))
            .collect(Collectors.toSet());

    assertThat(NON_ROOM.stream().map(AuthorizationIT::name))
        .as("`authorization` in the features' shared-tests.yaml")
        .containsExactlyInAnyOrderElementsOf(elsewhere);
    for (List<String> table : List.of(GROUP, CHANNEL, DIRECT)) {
      assertThat(table.stream().map(AuthorizationIT::name).collect(Collectors.toSet()))
          .as("`group_authorization` and `direct_authorization` in the features' shared-tests.yaml")
          .isEqualTo(ofRooms);
    }
  }

  /**
   * Each request is valid except for its token. The room and other resources belong to the caller.
   */
  @TestFactory
  Stream<DynamicTest> shouldRejectEveryOperationWithoutValidToken() {
    ApiUser owner = person(TestCaller.OWNER);
    RoomId room = api.createGroup(owner, person(TestCaller.MEMBER));
    Map<String, @Nullable String> tokens = new HashMap<>();
    tokens.put("none", null);
    tokens.put("expired", api.tokens.issue(owner.userId(), null, true, Duration.ofSeconds(-1)));
    tokens.put(
        "of another key",
        api.foreignTokens().issue(owner.userId(), null, true, Duration.ofHours(1)));
    tokens.put("revoked", api.revokedToken());
    tokens.put("revoked API key", api.revokedApiKey());
    tokens.put("of MCP", owner.post("/auth/assistants", Map.of("name", "Desk")).text("token"));
    ApiUser deactivated = api.createUser();
    ApiUser reactivated = api.createUser();
    ApiUser former = api.createUser();
    api.updateUser(deactivated, "deactivated", true);
    api.updateUser(reactivated, "deactivated", true);
    api.updateUser(reactivated, "deactivated", false);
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
  private record RestrictedCaller(
      String name,
      @Nullable ApiUser bot,
      Function<ApiUser, Map<String, String>> headers,
      Set<String> granted) {}

  private RestrictedCaller key(Set<String> granted, Right... rights) {
    String key = api.createApiKey("key-" + api.newUsername(), rights);
    return new RestrictedCaller(
        "key " + List.of(rights), null, user -> ValidatingApiClient.onBehalfOf(key, user), granted);
  }

  private static RestrictedCaller bot(String name, ApiUser bot, String... granted) {
    return new RestrictedCaller(
        name, bot, _ -> ValidatingApiClient.authorization(bot.token()), Set.of(granted));
  }

  @TestFactory
  Stream<DynamicTest> shouldLimitApiKeysAndBotsToTheDeclaredPermission() {
    ApiUser reader = api.createBot("read");
    String fullKey = api.createApiKey("key-" + api.newUsername(), Right.READ, Right.WRITE);
    List<RestrictedCaller> callers =
        List.of(
            key(Set.of("read", "user_read", "admin_read", "accounts_read"), Right.READ),
            key(Set.of("write", "user_write"), Right.WRITE),
            key(Set.of("admin_manage", "accounts_manage"), Right.MANAGE),
            bot("reading bot", reader, "read"),
            bot("writing bot", api.createBot("write"), "write"),
            bot("bot", api.createBot("read", "write"), "read", "write"),
            bot(
                "issued token of a reading bot",
                api.withTokenFrom(ApiFixture.CONFIGURED_KEY, reader),
                "read"),
            new RestrictedCaller(
                "key that acts for a reading bot",
                reader,
                _ -> ValidatingApiClient.onBehalfOf(fullKey, reader),
                Set.of("read", "admin_read", "accounts_read")));
    api.updateUser(person(TestCaller.MEMBER), "email", PRIVATE_EMAIL);
    return Stream.of(operations(false), operations(true))
        .flatMap(List::stream)
        .map(
            operation ->
                dynamicTest(
                    operation.name(), () -> callers.forEach(caller -> check(operation, caller))));
  }

  private void check(Operation operation, RestrictedCaller caller) {
    String permission = api.description().permission(operation);
    assertThat(permission).as("x-permission").isNotIn("", "public");
    boolean granted = caller.granted().contains(permission);
    ApiUser user = granted ? api.createUser() : person(TestCaller.OWNER);
    RoomId room = granted ? roomWithAMessage(user, caller.bot()) : new RoomId(1);
    boolean administrative = permission.matches("(admin|accounts)_.*");

    // A denied call uses no resource. A granted administrative call must not change the server.
    TestResponse reply =
        call(
            granted ? operation : withoutResources(operation),
            user,
            room,
            "1",
            caller.headers().apply(user),
            !administrative);

    boolean denied =
        reply.status() == 403
            && (operation.method().equals("HEAD")
                || reply
                    .text("detail")
                    .matches(".* does not have the \\w+ right\\.|Bots cannot .*"));
    assertThat(denied).as("%s is denied: %s", caller.name(), reply.body()).isEqualTo(!granted);
    assertThat(reply.status()).as(caller.name()).isNotEqualTo(401).isLessThan(500);
    if (!administrative) {
      assertThat(reply.body()).as(caller.name()).doesNotContain(PRIVATE_EMAIL);
    }
    if (!caller.granted().contains("read")) {
      assertThat(reply.body()).as(caller.name()).doesNotContain(MESSAGE_TEXT);
    }
  }

  private ApiUser userManager() {
    ApiUser user = api.createUser();
    api.updateUser(user, "user_manager", true);
    return user;
  }

  @Test
  void shouldLimitUserManagersToTheirOperationsAndToOrdinaryAccounts() {
    ApiUser manager = userManager();
    List<ApiUser> privileged = List.of(manager, userManager(), api.admin(), api.createBot("read"));
    var headers = ValidatingApiClient.authorization(manager.token());
    List<String> admitted = new ArrayList<>();
    for (Operation operation : operations(false)) {
      if (api.description().permission(operation).matches("(admin|accounts)_.*")) {
        Predicate<ApiUser> isDenied =
            target -> call(operation, target, new RoomId(1), "1", headers, false).status() == 403;
        if (!isDenied.test(person(TestCaller.STRANGER))) {
          admitted.add(operation.name().replace(Api.BASE, ""));
          if (operation.path().contains("{user_id}")) {
            assertThat(privileged).as(operation.name()).allMatch(isDenied);
          }
        }
      }
    }

    assertThat(admitted)
        .containsExactlyInAnyOrderElementsOf(SharedRows.USER_MANAGER_OPERATIONS.lines());
  }

  private static Operation withoutResources(Operation operation) {
    String path = operation.path().replaceAll("\\{(?!user_id)\\w+_id}", "1");
    return new Operation(operation.method(), path, operation.pointer(), operation.form());
  }

  private RoomId roomWithAMessage(ApiUser owner, @Nullable ApiUser bot) {
    ApiUser member = person(TestCaller.MEMBER);
    RoomId room =
        bot == null ? api.createGroup(owner, member) : api.createGroup(owner, member, bot);
    appendMessage(room);
    return room;
  }

  @Test
  void shouldNotActForDeactivatedOrDeletedUser() {
    ApiUser deactivated = api.createUser();
    ApiUser former = api.createUser();
    api.updateUser(deactivated, "deactivated", true);
    api.admin().delete("/admin/users/" + former.id());

    for (ApiUser user : List.of(deactivated, former)) {
      Map<String, String> headers = ValidatingApiClient.onBehalfOf(ApiFixture.CONFIGURED_KEY, user);
      assertThat(api.client.exchange("GET", "/api/v1/rooms", null, headers).status())
          .isEqualTo(422);
    }
  }

  @Test
  void shouldRequireReadPermissionForFilesAndMessagesInResponses() {
    ApiUser member = person(TestCaller.MEMBER);
    ApiUser other = api.createUser();
    RoomId room = api.createDirectRoom(member, other);
    appendMessage(room);
    String path = "/api/v1/rooms/" + room;
    String file = member.post("/rooms/" + room + "/files?name=a", new byte[] {1}).text("file_id");
    var reader =
        ValidatingApiClient.onBehalfOf(
            api.createApiKey("key-" + api.newUsername(), Right.READ), member);
    var writer =
        ValidatingApiClient.onBehalfOf(
            api.createApiKey("key-" + api.newUsername(), Right.WRITE), member);
    Object direct = Map.of("room_type", "direct", "member_ids", List.of(other.id()));
    Object staleEdit = Map.of("content", "x", "rev", 0);
    member.patch("/rooms/" + room + "/messages/1", Map.of("content", MESSAGE_TEXT + "!"));

    assertThat(api.client.headStatus("/api/v1/files/" + file, reader)).isEqualTo(200);
    assertThat(api.client.headStatus("/api/v1/files/" + file, writer)).isEqualTo(403);
    assertThat(member.post("/rooms", direct).body()).contains(MESSAGE_TEXT);
    assertThat(api.client.exchange("POST", "/api/v1/rooms", direct, writer).body())
        .contains(room.toString())
        .doesNotContain(MESSAGE_TEXT);
    assertThat(api.client.exchange("PATCH", path + "/messages/1", staleEdit, writer).body())
        .contains("changed")
        .doesNotContain(MESSAGE_TEXT);
  }

  private MarkedRoom markedRoom(ApiUser... members) {
    ApiUser owner = person(TestCaller.OWNER);
    return new MarkedRoom(api, owner, api.createBot("read", "write"), owner, members);
  }

  /** Proves that the searches below would find each marker. */
  @Test
  void shouldShowEveryMarkerToMembers() throws IOException {
    MarkedRoom room = markedRoom();
    MarkerSearch search = new MarkerSearch(api, room);

    assertThat(search.mcp(room.owner).found).containsKey("text");
    search.rest(
        ValidatingApiClient.authorization(room.owner.token()),
        operation -> operation.method().equals("GET"));
    assertThat(search.slack(room.bot).found).containsOnlyKeys(MarkedRoom.KINDS);
  }

  @Test
  void shouldShowNoMarkerOutsideTheRoom() throws IOException {
    ApiUser former = person(TestCaller.FORMER);
    MarkedRoom room = markedRoom(former);
    for (ApiUser removed : List.of(former, room.bot)) {
      MarkedRoom.ok(room.owner.delete("/rooms/" + room.id + "/members/" + removed.id()));
    }
    MarkerSearch search =
        new MarkerSearch(api, room).slack(room.bot).slack(api.createBot("read", "write", "rooms"));

    for (ApiUser user :
        List.of(former, person(TestCaller.STRANGER), api.createGuest(), userManager())) {
      search.mcp(user).rest(ValidatingApiClient.authorization(user.token()));
    }
    assertThat(search.found).isEmpty();
  }

  @Test
  void shouldShowNoMarkerToAKeyWithoutTheReadRight() throws IOException {
    MarkedRoom room = markedRoom();
    String key = api.createApiKey("key-" + api.newUsername(), Right.WRITE);
    MarkerSearch search = new MarkerSearch(api, room);

    assertCannotForward(room, ValidatingApiClient.onBehalfOf(key, room.owner));
    search.rest(
        ValidatingApiClient.onBehalfOf(key, room.bot),
        operation -> operation.name().matches("PATCH.*|.*/streams.*"));
    assertThat(search.rest(ValidatingApiClient.onBehalfOf(key, room.owner)).found).isEmpty();
  }

  @Test
  void shouldShowNoMarkerToABotThatLostTheReadRight() throws IOException {
    for (boolean usesSlack : List.of(true, false)) {
      ApiUser bot = api.createBot("read", "write");
      MarkedRoom room = new MarkedRoom(api, api.createUser(), bot, bot);
      MarkedRoom.ok(
          api.admin()
              .patch("/admin/bots/" + bot.id(), Map.of("rights", List.of("write", "rooms"))));
      var headers = ValidatingApiClient.authorization(bot.token());
      MarkerSearch search = new MarkerSearch(api, room);

      assertCannotForward(room, headers);
      assertThat((usesSlack ? search.slack(bot) : search.rest(headers)).found).isEmpty();
    }
  }

  private void assertCannotForward(MarkedRoom room, Map<String, String> headers) {
    Object source = Map.of("room_id", room.id.toString(), "seq", 1);
    Object body =
        Map.of(
            "client_id",
            UUID.randomUUID(),
            "forward",
            source,
            "room_id",
            room.id.toString(),
            "send_at",
            tomorrow());
    for (String path : List.of("/rooms/" + room.id + "/messages", "/scheduled")) {
      assertThat(api.client.exchange("POST", Api.BASE + path, body, headers).status())
          .isEqualTo(403);
    }
  }

  @Test
  void shouldNotSerializeAMessageForACallerWithoutTheReadRight() {
    List<Message> body = List.of(appendMessage(api.createGroup(person(TestCaller.MEMBER))));

    assertThatIllegalStateException()
        .isThrownBy(() -> ApiJson.writeResponse(body, Caller.ANONYMOUS));
  }

  @TestFactory
  Stream<DynamicTest> shouldMatchNonRoomTable() {
    return nonRoomTests(
        (row, operation) -> assertThat(elsewhere(operation)).containsExactly(expected(row)));
  }

  /** Returns one test for each row, with the row's query added to its operation. */
  private Stream<DynamicTest> nonRoomTests(BiConsumer<String, Operation> test) {
    Map<String, Operation> byName =
        operations(false).stream()
            .collect(Collectors.toMap(o -> o.name().replace(Api.BASE, ""), o -> o));
    return NON_ROOM.stream()
        .map(
            row ->
                dynamicTest(
                    name(row),
                    () -> {
                      Operation operation = Objects.requireNonNull(byName.get(name(row)));
                      String query = row.replaceFirst("[^?|]*([?][^ ]*)?.*", "$1");
                      test.accept(
                          row,
                          new Operation(
                              operation.method(),
                              operation.path() + query,
                              operation.pointer(),
                              operation.form()));
                    }));
  }

  private int[] elsewhere(Operation operation) {
    ApiUser self = api.registerUser();
    RoomId room = api.createGroup(self, person(TestCaller.MEMBER));
    String sessionId = self.get("/auth/sign-ins").json().at("/sign_ins/0/sign_in_id").textValue();

    List<String> tokens =
        List.of(
            self.token(),
            person(TestCaller.STRANGER).token(),
            api.admin().token(),
            ApiFixture.CONFIGURED_KEY);
    // The caller that may delete the resource goes last, so that it still exists for the others.
    int first = operation.path().startsWith(Api.BASE + "/admin/") ? 0 : 1;
    int[] statuses = new int[tokens.size()];
    for (int turn = 0; turn < tokens.size(); turn++) {
      int column = (first + turn) % tokens.size();
      api.apiKeys.revoke("provisioning"); // Frees the name in the example of POST /admin/api-keys.
      statuses[column] = call(operation, self, room, sessionId, tokens.get(column)).status();
    }
    return statuses;
  }

  /** Calls an operation with its first example, using existing IDs. */
  private TestResponse call(
      Operation operation, ApiUser user, RoomId room, String sessionId, @Nullable String token) {
    return call(operation, user, room, sessionId, ValidatingApiClient.authorization(token), true);
  }

  /**
   * Calls an operation.
   *
   * @param validBody false to send a body that is rejected once the permission is granted
   */
  private TestResponse call(
      Operation operation,
      ApiUser user,
      RoomId room,
      String sessionId,
      Map<String, String> headers,
      boolean validBody) {
    String template =
        operation
            .path()
            .replace("{room_id}", room.toString())
            .replace("{user_id}", user.id())
            .replace("{sign_in_id}", sessionId)
            .replace("{credential_id}", sessionId)
            .replace("{seq}", "1")
            .replace("{message_id}", message(operation, room));
    String path =
        new RequestScene(api, user, room)
            .expand(
                PARAMETER
                    .matcher(template)
                    .replaceAll(name -> parameter(operation, name.group(1))));
    String body = api.description().exampleBody(operation);
    if (body != null) {
      body =
          body.replace("18236051738700", room.toString())
              .replace("18236051738624", user.id())
              .replace("2027-05-01T00:00:00.000Z", tomorrow())
              .replace("18236051738625", person(TestCaller.OTHER_MEMBER).id());
    } else if (operation.name().equals("POST " + Api.BASE + ROOM + "/files")) {
      body = "a file";
    }
    return api.client.exchange(
        operation.method(), path, validBody || body == null ? body : "{", headers);
  }

  /** Returns the value of a path parameter, or the placeholder of a new resource of the user. */
  private static String parameter(Operation operation, String name) {
    Map<String, String> values = SharedRows.AUTHORIZATION_PARAMETERS.map();
    String fallback = SharedRows.RESOURCES.map().containsKey(name) ? "{" + name + "}" : "1";
    return values.getOrDefault(
        operation.method() + " " + name, values.getOrDefault(name, fallback));
  }

  private static String tomorrow() {
    return ApiFixture.now().plus(Duration.ofDays(1)).toString();
  }

  /** Returns the ID of a new message in the user's room. */
  private String message(Operation operation, RoomId room) {
    return operation.path().contains("{message_id}")
        ? appendMessage(room).messageId().toString()
        : "";
  }

  private ApiUser person(TestCaller who) {
    return Objects.requireNonNull(users.get(who));
  }

  @TestFactory
  Stream<DynamicTest> shouldMatchGroupTable() {
    return rows(GROUP, () -> fill(api.createGroup(person(TestCaller.OWNER), insiders())));
  }

  @TestFactory
  Stream<DynamicTest> shouldMatchChannelTable() {
    return rows(
        CHANNEL, () -> fill(api.createChannel("channel", person(TestCaller.OWNER), insiders())));
  }

  @TestFactory
  Stream<DynamicTest> shouldMatchDirectRoomTable() {
    RoomId room = api.createDirectRoom(person(TestCaller.MEMBER), person(TestCaller.OTHER_MEMBER));
    return rows(DIRECT, () -> room);
  }

  /**
   * A channel does not exist for a guest outside it, and a guest who administers it has fewer
   * rights.
   */
  @TestFactory
  Stream<DynamicTest> shouldRestrictGuestsInChannel() {
    ApiUser outsider = api.createGuest();
    ApiUser roomAdmin = person(TestCaller.ADMIN);
    api.updateUser(roomAdmin, "guest", true);
    return CHANNEL.stream()
        .map(
            row -> {
              List<String> call = callOf(row);
              int expected =
                  AuthorizationTables.forGuest(
                      String.join(" ", call),
                      expected(row)[List.of(TestCaller.values()).indexOf(TestCaller.ADMIN)]);
              return dynamicTest(
                  String.join(" ", call),
                  () -> {
                    RoomId room =
                        fill(api.createChannel("channel", person(TestCaller.OWNER), insiders()));
                    assertThat(status(call, outsider, room)).isEqualTo(404);
                    assertThat(status(call, roomAdmin, room)).isEqualTo(expected);
                  });
            });
  }

  /** The user, the room and the message in each request are hidden from the guest. */
  @TestFactory
  Stream<DynamicTest> shouldRestrictGuestsOutsideRooms() {
    ApiUser hidden = api.createUser();
    String secret = "0 hidden from guests";
    hidden.patch("/users/me", Map.of("display_name", secret));
    RoomId room = api.createChannel(secret, hidden, person(TestCaller.MEMBER));
    return nonRoomTests(
        (row, operation) -> {
          TestResponse response = call(operation, hidden, room, "1", api.createGuest().token());
          assertThat(response.status())
              .isEqualTo(AuthorizationTables.forGuest(name(row), expected(row)[1]));
          assertThat(response.body()).doesNotContain(secret, MESSAGE_TEXT);
        });
  }

  private ApiUser[] insiders() {
    return Stream.of(
            TestCaller.ADMIN,
            TestCaller.MEMBER,
            TestCaller.FORMER,
            TestCaller.OTHER_ADMIN,
            TestCaller.OTHER_MEMBER)
        .map(this::person)
        .toArray(ApiUser[]::new);
  }

  private RoomId fill(RoomId room) {
    for (TestCaller who : List.of(TestCaller.ADMIN, TestCaller.OTHER_ADMIN)) {
      api.rooms.putMember(room, person(who).userId(), Role.ADMIN, ApiFixture.now());
    }
    api.rooms.removeMember(room, person(TestCaller.FORMER).userId(), ApiFixture.now());
    return room;
  }

  private Stream<DynamicTest> rows(List<String> table, Supplier<RoomId> rooms) {
    return table.stream()
        .map(
            row -> {
              List<String> call = callOf(row);
              return dynamicTest(String.join(" ", call), () -> check(call, expected(row), rooms));
            });
  }

  private static List<String> callOf(String row) {
    return List.of(row.split("[|]", 2)[0].strip().split(" +"));
  }

  private static int[] expected(String row) {
    String statuses = row.split("[|]", 2)[1].strip();
    return Arrays.stream(statuses.split(" ")).mapToInt(Integer::parseInt).toArray();
  }

  private void check(List<String> call, int[] expected, Supplier<RoomId> rooms) {
    int[] actual = new int[expected.length];
    for (int column = 0; column < expected.length; column++) {
      actual[column] = status(call, person(TestCaller.values()[column]), rooms.get());
    }
    assertThat(actual).containsExactly(expected);
  }

  private int status(List<String> call, ApiUser caller, RoomId room) {
    String path = "/rooms/" + room + (call.get(1).equals("/") ? "" : call.get(1));
    for (TestCaller who : TestCaller.values()) {
      path = path.replaceFirst("/" + who.name() + "$", "/" + person(who).id());
    }
    if (path.contains("{seq}")) {
      path = path.replace("{seq}", "" + appendMessage(room).seq()).replace("{reaction}", "x");
    }
    path = PARAMETER.matcher(path).replaceAll("1");
    return caller.client().call(caller.token(), call.get(0), path, body(call)).status();
  }

  /** Appends a message from the member, with a poll and a confirmation request. */
  private Message appendMessage(RoomId room) {
    Draft draft =
        new DraftBuilder(room, person(TestCaller.MEMBER).userId(), MESSAGE_TEXT, ApiFixture.now())
            .build();
    Poll poll = Poll.of(List.of("yes", "no"), false, false);
    api.messages.append(List.of(draft.asImported(new SendOptions(poll, true, null).toExtras())));
    return api.messages.readRange(room, 1, Long.MAX_VALUE, 1_000).getLast();
  }

  private static Object body(List<String> call) {
    String body = SharedRows.ROOM_REQUEST_BODIES.map().get(call.get(0) + " " + call.get(1));
    if (body != null) {
      return body.replace('\'', '"').replace("{uuid}", UUID.randomUUID().toString());
    }
    return call.size() > 2 ? Map.of("role", call.get(2)) : "";
  }
}
