package io.kodama.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.kodama.api.ApiDescription.Operation;
import io.kodama.message.Draft;
import io.kodama.message.Message;
import io.kodama.message.Role;
import io.kodama.message.RoomId;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Who may make which call, as tables: a call in each row, who makes it in each column, the status
 * in the cell. Every call that {@code docs/openapi.yaml} describes must have a row: one with a room
 * in its path in each of the tables of rooms, any other in {@link #ELSEWHERE}. That no call is open
 * to whoever has no good token is checked for each, without a row.
 */
class AuthorisationIT {

  /**
   * Calls that are about no room. The columns: somebody, whose own is what the path names; another
   * user; an administrator; an application with its key. The body is that of the call's first
   * example in the description, with ids that exist.
   */
  private static final String ELSEWHERE =
      """
      GET     /auth/sign-ins                 | 200 200 200 403
      DELETE  /auth/sign-ins                 | 204 204 204 403
      DELETE  /auth/sign-ins/{sign_in_id}    | 204 404 404 403
      GET     /auth/passkeys                 | 200 200 200 403
      POST    /auth/passkeys/new             | 200 403 403 403
      POST    /auth/passkeys                 | 403 403 403 403
      DELETE  /auth/passkeys/{passkey_id}    | 404 404 404 403
      GET     /auth/second-step              | 200 200 200 403
      POST    /auth/second-step              | 200 403 403 403
      PUT     /auth/second-step              | 403 403 403 403
      POST    /auth/second-step/end          | 204 403 403 403
      GET     /auth/identities               | 200 200 200 403
      POST    /auth/identities               | 403 403 403 403
      DELETE  /auth/identities/{identity_id} | 404 404 404 403
      PUT     /auth/password                 | 204 403 403 403
      GET     /auth/assistants               | 200 200 200 403
      POST    /auth/assistants               | 201 201 201 403
      DELETE  /auth/assistants/{assistant_id} | 404 404 404 403
      POST    /auth/logout                   | 204 204 204 403
      GET     /users/me                      | 200 200 200 403
      PATCH   /users/me                      | 200 200 200 403
      PUT     /users/me/picture              | 422 422 422 403
      DELETE  /users/me/picture              | 200 200 200 403
      GET     /users/me/notifications        | 200 200 200 403
      PUT     /users/me/notifications        | 204 204 204 403
      GET     /users/me/files                | 200 200 200 403
      GET     /emoji                         | 200 200 200 403
      PUT     /emoji/{name}                  | 422 422 422 403
      DELETE  /emoji/{name}                  | 204 204 204 403
      GET     /search?q=hanami               | 200 200 200 403
      GET     /push                          | 200 200 200 403
      GET     /devices                       | 200 200 200 403
      PUT     /devices/{device_id}/push      | 204 204 204 403
      DELETE  /devices/{device_id}/push      | 204 204 204 403
      GET     /users                         | 200 200 200 403
      GET     /users/{user_id}               | 200 200 200 403
      GET     /users/{user_id}/presence      | 200 200 200 403
      POST    /invites                       | 201 404 404 403
      GET     /invites                       | 200 200 200 403
      POST    /invites/letters               | 201 404 404 403
      DELETE  /invites/{invite}              | 204 404 204 403
      POST    /invites/{invite}/accept       | 204 204 204 403
      POST    /rooms                         | 201 201 201 403
      GET     /rooms                         | 200 200 200 403
      GET     /channels                      | 200 200 200 403
      GET     /mentions                      | 200 200 200 403
      GET     /threads                       | 200 200 200 403
      GET     /saved                         | 200 200 200 403
      PUT     /saved/{message_id}            | 204 404 404 403
      DELETE  /saved/{message_id}            | 204 404 404 403
      POST    /files/links                   | 200 200 200 403
      DELETE  /files/{file_id}               | 404 404 404 403
      GET     /sync?device_id=phone          | 200 200 200 403
      PUT     /sync                          | 204 204 204 403
      GET     /stats                         | 403 403 200 200
      GET     /admin/metrics                 | 403 403 200 200
      POST    /admin/users                   | 403 403 201 201
      POST    /admin/tokens                  | 403 403 200 200
      POST    /admin/rooms                   | 403 403 201 201
      POST    /admin/events                  | 403 403 202 202
      GET     /admin/rooms                   | 403 403 200 200
      PATCH   /admin/rooms/{room_id}         | 403 403 200 200
      DELETE  /admin/rooms/{room_id}         | 403 403 204 404
      GET     /admin/rooms/{room_id}/successors | 403 403 200 200
      POST    /admin/admins                  | 403 403 200 200
      GET     /admin/users                   | 403 403 200 200
      PATCH   /admin/users/{user_id}         | 403 403 200 200
      DELETE  /admin/users/{user_id}         | 403 403 204 204
      POST    /admin/users/{user_id}/reset   | 403 403 200 200
      DELETE  /admin/users/{user_id}/second-step | 403 403 204 204
      GET     /admin/users/{user_id}/sign-ins | 403 403 200 200
      DELETE  /admin/users/{user_id}/sign-ins | 403 403 204 204
      DELETE  /admin/users/{user_id}/sign-ins/{sign_in_id} | 403 403 204 404
      GET     /admin/users/{user_id}/identities | 403 403 200 200
      POST    /admin/users/{user_id}/identities | 403 403 422 422
      DELETE  /admin/users/{user_id}/identities/{identity_id} | 403 403 404 404
      POST    /admin/people/preview          | 403 403 422 422
      POST    /admin/imports                 | 403 403 202 202
      GET     /admin/imports/{import_id}     | 403 403 200 200
      POST    /admin/exports                 | 403 403 201 201
      GET     /admin/exports/{export_id}     | 403 403 200 200
      GET     /admin/files                   | 403 403 200 200
      GET     /admin/settings                | 403 403 200 200
      PATCH   /admin/settings                | 403 403 200 200
      GET     /admin/audit                   | 403 403 200 200
      GET     /users/me/archive              | 200 200 200 403
      GET     /admin/users/{user_id}/archive | 403 403 200 200
      GET     /admin/bots                    | 403 403 200 200
      POST    /admin/bots                    | 403 403 201 409
      PATCH   /admin/bots/{user_id}          | 403 403 404 404
      POST    /admin/bots/{user_id}/token    | 403 403 404 404
      DELETE  /admin/bots/{user_id}          | 403 403 404 404
      GET     /admin/holds                   | 403 403 200 200
      POST    /admin/holds                   | 403 403 201 201
      DELETE  /admin/holds/{hold_id}         | 403 403 404 404
      GET     /admin/holds/{hold_id}/archive | 403 403 404 404
      """;

  /** Everybody in the tables; {@code SITE} administers the server and is not in the room. */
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

  private static final String GROUP =
      """
      GET     /                          | 200 200 200 404 404 404
      PATCH   /                          | 200 200 403 404 404 404
      DELETE  /                          | 204 403 403 404 404 204
      POST    /join                      | 204 204 204 404 404 404
      POST    /leave                     | 204 204 204 404 404 404
      GET     /members                   | 200 200 200 404 404 404
      PUT     /members/STRANGER member   | 204 204 403 404 404 404
      PUT     /members/STRANGER admin    | 204 403 403 404 404 404
      PUT     /members/FORMER member     | 204 204 403 404 404 404
      PUT     /members/OTHER_MEMBER member | 204 204 403 404 404 404
      PUT     /members/OTHER_MEMBER admin | 204 403 403 404 404 404
      PUT     /members/OTHER_ADMIN member | 204 403 403 404 404 404
      PUT     /members/OWNER admin       | 403 403 403 404 404 404
      PUT     /members/OTHER_MEMBER owner | 204 403 403 404 404 404
      PUT     /members/STRANGER owner    | 422 403 403 404 404 404
      DELETE  /members/OTHER_MEMBER      | 204 204 403 404 404 404
      DELETE  /members/OTHER_ADMIN       | 204 403 403 404 404 404
      DELETE  /members/OWNER             | 204 403 403 404 404 404
      DELETE  /members/ADMIN             | 204 204 403 404 404 404
      DELETE  /members/MEMBER            | 204 204 204 404 404 404
      DELETE  /members/STRANGER          | 404 404 403 404 404 404
      GET     /events                    | 200 200 200 404 404 404
      GET     /messages                  | 200 200 200 404 404 404
      POST    /messages                  | 202 202 202 404 404 404
      GET     /messages/{seq}            | 200 200 200 404 404 404
      PATCH   /messages/{seq}            | 403 403 200 404 404 404
      DELETE  /messages/{seq}            | 204 204 204 404 404 404
      GET     /messages/{seq}/reactions  | 200 200 200 404 404 404
      PUT     /messages/{seq}/reactions/{reaction} | 204 204 204 404 404 404
      DELETE  /messages/{seq}/reactions/{reaction} | 204 204 204 404 404 404
      PUT     /messages/{seq}/pin        | 204 204 204 404 404 404
      DELETE  /messages/{seq}/pin        | 204 204 204 404 404 404
      PUT     /messages/{seq}/follow     | 204 204 204 404 404 404
      DELETE  /messages/{seq}/follow     | 204 204 204 404 404 404
      POST    /messages/{seq}/thread/read | 204 204 204 404 404 404
      GET     /pins                      | 200 200 200 404 404 404
      GET     /changes?after_rev=0       | 200 200 200 404 404 404
      GET     /files                     | 200 200 200 404 404 404
      POST    /files                     | 201 201 201 404 404 404
      POST    /uploads                   | 412 412 412 404 404 404
      HEAD    /uploads/{upload_id}       | 412 412 412 404 404 404
      GET     /uploads/{upload_id}       | 404 404 404 404 404 404
      PATCH   /uploads/{upload_id}       | 412 412 412 404 404 404
      POST    /uploads/{upload_id}       | 412 412 412 404 404 404
      DELETE  /uploads/{upload_id}       | 412 412 412 404 404 404
      POST    /read                      | 204 204 204 404 404 404
      POST    /unread                    | 204 204 204 404 404 404
      GET     /export                    | 200 200 200 404 404 404
      GET     /commands                  | 200 200 200 404 404 404
      POST    /commands                  | 404 404 404 404 404 404
      POST    /messages/{seq}/buttons/{button_id} | 404 404 404 404 404 404
      GET     /webhooks                  | 200 200 403 404 404 404
      POST    /webhooks                  | 201 201 403 404 404 404
      DELETE  /webhooks/{webhook_id}     | 404 404 403 404 404 404
      GET     /listeners                 | 200 200 403 404 404 404
      POST    /listeners                 | 201 201 403 404 404 404
      POST    /listeners/{listener_id}/confirm | 404 404 403 404 404 404
      GET     /integrations              | 200 200 200 404 404 404
      DELETE  /listeners/{listener_id}   | 404 404 403 404 404 404
      GET     /listeners/{listener_id}/untold | 200 200 403 404 404 404
      POST    /listeners/{listener_id}/untold | 404 404 403 404 404 404
      GET     /retention                 | 200 200 200 404 404 200
      PUT     /retention                 | 403 403 403 404 404 200
      DELETE  /retention                 | 403 403 403 404 404 200
      GET     /notifications             | 200 200 200 404 404 404
      PUT     /notifications             | 204 204 204 404 404 404
      """;

  /** A channel is a group that anyone may look at and join, and that its admins pin for. */
  private static final String CHANNEL =
      GROUP
          .replace(
              "GET     /                          | 200 200 200 404 404 404",
              "GET     /                          | 200 200 200 200 200 200")
          .replace(
              "POST    /join                      | 204 204 204 404 404 404",
              "POST    /join                      | 204 204 204 204 204 204")
          .replace(
              "/pin        | 204 204 204 404 404 404", "/pin        | 204 204 403 404 404 404");

  /** Nobody owns a direct room: all who are in it are the MEMBER here and its other one. */
  private static final String DIRECT =
      """
      GET     /                          | 404 404 200 404 404 404
      PATCH   /                          | 404 404 403 404 404 404
      DELETE  /                          | 404 404 403 404 404 404
      POST    /join                      | 404 404 204 404 404 404
      POST    /leave                     | 404 404 403 404 404 404
      GET     /members                   | 404 404 200 404 404 404
      PUT     /members/STRANGER member   | 404 404 403 404 404 404
      PUT     /members/OTHER_MEMBER admin | 404 404 403 404 404 404
      DELETE  /members/OTHER_MEMBER      | 404 404 403 404 404 404
      DELETE  /members/MEMBER            | 404 404 403 404 404 404
      GET     /events                    | 404 404 200 404 404 404
      GET     /messages                  | 404 404 200 404 404 404
      POST    /messages                  | 404 404 202 404 404 404
      GET     /messages/{seq}            | 404 404 200 404 404 404
      PATCH   /messages/{seq}            | 404 404 200 404 404 404
      DELETE  /messages/{seq}            | 404 404 204 404 404 404
      GET     /messages/{seq}/reactions  | 404 404 200 404 404 404
      PUT     /messages/{seq}/reactions/{reaction} | 404 404 204 404 404 404
      DELETE  /messages/{seq}/reactions/{reaction} | 404 404 204 404 404 404
      PUT     /messages/{seq}/pin        | 404 404 204 404 404 404
      DELETE  /messages/{seq}/pin        | 404 404 204 404 404 404
      PUT     /messages/{seq}/follow     | 404 404 204 404 404 404
      DELETE  /messages/{seq}/follow     | 404 404 204 404 404 404
      POST    /messages/{seq}/thread/read | 404 404 204 404 404 404
      GET     /pins                      | 404 404 200 404 404 404
      GET     /changes?after_rev=0       | 404 404 200 404 404 404
      GET     /files                     | 404 404 200 404 404 404
      POST    /files                     | 404 404 201 404 404 404
      POST    /uploads                   | 404 404 412 404 404 404
      HEAD    /uploads/{upload_id}       | 404 404 412 404 404 404
      GET     /uploads/{upload_id}       | 404 404 404 404 404 404
      PATCH   /uploads/{upload_id}       | 404 404 412 404 404 404
      POST    /uploads/{upload_id}       | 404 404 412 404 404 404
      DELETE  /uploads/{upload_id}       | 404 404 412 404 404 404
      POST    /read                      | 404 404 204 404 404 404
      POST    /unread                    | 404 404 204 404 404 404
      GET     /export                    | 404 404 200 404 404 404
      GET     /commands                  | 404 404 200 404 404 404
      POST    /commands                  | 404 404 404 404 404 404
      POST    /messages/{seq}/buttons/{button_id} | 404 404 404 404 404 404
      GET     /webhooks                  | 404 404 403 404 404 404
      POST    /webhooks                  | 404 404 403 404 404 404
      DELETE  /webhooks/{webhook_id}     | 404 404 403 404 404 404
      GET     /listeners                 | 404 404 403 404 404 404
      POST    /listeners                 | 404 404 403 404 404 404
      POST    /listeners/{listener_id}/confirm | 404 404 403 404 404 404
      GET     /integrations              | 404 404 200 404 404 404
      DELETE  /listeners/{listener_id}   | 404 404 403 404 404 404
      GET     /listeners/{listener_id}/untold | 404 404 403 404 404 404
      POST    /listeners/{listener_id}/untold | 404 404 403 404 404 404
      GET     /retention                 | 404 404 200 404 404 200
      PUT     /retention                 | 404 404 403 404 404 200
      DELETE  /retention                 | 404 404 403 404 404 200
      GET     /notifications             | 404 404 200 404 404 404
      PUT     /notifications             | 404 404 204 404 404 404
      """;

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

  /** Everything about the request is good but the token; the room and the rest are the caller's. */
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
    // Who may end something comes last: what the others could end, they would have ended.
    int first = operation.path().startsWith(Api.BASE + "/admin/") ? 0 : 1;
    int[] statuses = new int[tokens.size()];
    for (int turn = 0; turn < tokens.size(); turn++) {
      int column = (first + turn) % tokens.size();
      statuses[column] = call(asked, self, room, signIn, tokens.get(column)).status();
    }
    return statuses;
  }

  /** A call as its first example has it, with ids that exist. */
  private Reply call(
      Operation operation, Person user, RoomId room, String signIn, @Nullable String token) {
    String path =
        operation
            .path()
            .replace("{room_id}", room.toString())
            .replace("{user_id}", user.id())
            .replace("{device_id}", "phone-1")
            .replace("{file_id}", "1")
            .replace("{upload_id}", "1")
            .replace("{sign_in_id}", signIn)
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
    }
    return api.client.exchange(operation.method(), path, body, ApiClient.authorization(token));
  }

  /** One of the user's: its code, or its id for who ends it. */
  private static String invite(Operation operation, Person user) {
    if (!operation.path().contains("{invite}")) {
      return "";
    }
    Reply made = user.post("/invites", Map.of());
    return made.text(operation.method().equals("DELETE") ? "invite_id" : "code");
  }

  /** The id of a new message in the user's room. */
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

  /** A new message, which the member wrote. */
  private Message said(RoomId room) {
    Draft draft =
        new Draft(
            room,
            person(Who.MEMBER).userId(),
            UUID.randomUUID(),
            "text",
            "hello",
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
      case "POST/webhooks" -> Map.of("name", "Builds");
      case "POST/commands" -> Map.of("name", "deploy", "text", "staging");
      case "POST/listeners" -> Map.of("url", "https://archive.example/chat");
      case "PUT/notifications" -> Map.of("level", "mentions");
      case "PUT/retention" -> Map.of("retention_days", 30);
      default -> call.size() > 2 ? Map.of("role", call.get(2)) : "";
    };
  }
}
