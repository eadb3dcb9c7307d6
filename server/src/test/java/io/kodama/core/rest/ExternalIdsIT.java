package io.kodama.core.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.Marketplace;
import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.store.Right;
import io.kodama.docs.ApiSpecification;
import io.kodama.model.RoomId;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code external:ID} in place of the ID of a user or a room. */
class ExternalIdsIT {
  private static final ApiSpecification SPEC = ApiSpecification.lenient("openapi.yaml");
  private static final String UNKNOWN = "external:unknown";

  /** The fields and parameters of the type {@code Id} that name neither a user nor a room. */
  private static final Set<String> OTHER_IDS =
      Set.of(
          ("address_id after assistant_id call_id credential_id export_id file_ids import_id listener_id mapping_from"
                  + " message_id scheduled_id webhook_id")
              .split(" "));

  private final ApiFixture api = ApiFixture.shared();
  private final Marketplace shop = new Marketplace(api);
  private final ApiUser user = shop.createUser();

  /**
   * A place in a request that has one of the ID types.
   *
   * @param body builds the request body that has a value in this place
   */
  private record Place(String name, String type, Function<Object, Object> body) {}

  @Test
  void shouldResolveEveryUserIdAndRoomIdOfTheDescription() {
    List<String> checked = new ArrayList<>();
    for (Operation operation : api.description().operations()) {
      if (operation.method().equals("HEAD")) {
        continue; // Its response has no text to check.
      }
      String path = operation.path().replaceAll("\\{\\w+}", "1");
      for (String kind : List.of("user", "room")) {
        String parameter = "{" + kind + "_id}";
        if (operation.path().contains(parameter)) {
          String target = operation.path().replace(parameter, UNKNOWN).replaceAll("\\{\\w+}", "1");
          checked.add(assertResolved(operation, target, null, kind));
        }
      }
      JsonNode described = SPEC.at(operation.pointer());
      for (JsonNode parameter :
          described.path("parameters").valueStream().map(SPEC::resolve).toList()) {
        for (Place place : references(parameter.path("schema"), parameter.path("name").asText())) {
          checked.add(
              assertResolved(
                  operation, path + "?" + place.name() + "=" + UNKNOWN, null, place.type()));
        }
      }
      JsonNode body =
          SPEC.resolve(described.path("requestBody")).at("/content/application~1json/schema");
      for (Place place : references(body, "")) {
        checked.add(assertResolved(operation, path, place.body().apply(UNKNOWN), place.type()));
      }
    }
    assertThat(checked).hasSizeGreaterThan(170);
  }

  private String assertResolved(
      Operation operation, String target, @Nullable Object body, String kind) {
    Map<String, String> headers = ValidatingApiClient.onBehalfOf(ApiFixture.CONFIGURED_KEY, user);
    assertThat(api.client.exchange(operation.method(), target, body, headers).body())
        .as("%s %s %s", operation.method(), target, body)
        .contains("no " + kind + " has the external ID unknown");
    return target;
  }

  /** Returns the places that name a user or a room, which is then their type. */
  private static List<Place> references(JsonNode schema, String name) {
    List<Place> places = places(schema, name, value -> value).toList();
    assertThat(places)
        .filteredOn(place -> place.type().equals("Id"))
        .map(Place::name)
        .as("Use UserRef or RoomRef for the ID of a user or a room")
        .isSubsetOf(OTHER_IDS);
    return places.stream().filter(place -> !place.type().equals("Id")).toList();
  }

  private static Stream<Place> places(JsonNode schema, String name, Function<Object, Object> body) {
    String type =
        switch (schema.path("$ref").asText().replaceFirst(".*/schemas/", "")) {
          case "Id" -> "Id";
          case "UserRef", "UserRefList" -> "user";
          case "RoomRef" -> "room";
          default -> null;
        };
    if (type != null || schema.isMissingNode()) {
      return Stream.ofNullable(type).map(one -> new Place(name, one, body));
    }
    JsonNode node = SPEC.resolve(schema);
    return Stream.of(
            Stream.of("allOf", "oneOf", "anyOf")
                .flatMap(keyword -> node.path(keyword).valueStream())
                .flatMap(part -> places(part, name, body)),
            places(node.path("items"), name, value -> body.apply(List.of(value))),
            places(node.path("propertyNames"), name, key -> body.apply(Map.of(key, 1))),
            node.path("properties")
                .propertyStream()
                .flatMap(
                    field ->
                        places(
                            field.getValue(),
                            field.getKey(),
                            value -> body.apply(Map.of(field.getKey(), value)))))
        .flatMap(Function.identity());
  }

  @ParameterizedTest
  @ValueSource(strings = {"4711", "a/../b?c#d", "患者 7", "100%,+1.2", "external:x"})
  void shouldAcceptAnyExternalId(String id) {
    String ref = "external:" + id;
    String userId =
        shop.call("POST", "/admin/users", Map.of("users", List.of(Map.of("external_id", id))))
            .json()
            .at("/users/0/user_id")
            .asText();
    String roomId =
        shop.postRoom(Map.of("name", "Ticket", "external_id", id, "member_ids", List.of(ref)))
            .json()
            .at("/rooms/0/room_id")
            .asText();
    String room = "/rooms/" + encode(ref);
    Map<String, Object> card = new HashMap<>(ApiFixture.newMessage(ref));
    card.put("data", Map.of("user_id", ref));

    assertThat(callAs(ref, "POST", room + "/messages", card).status()).isEqualTo(202);

    String item = encode(encode(ref));
    JsonNode message =
        callAs(ref, "GET", "/inbox/messages?ranges=" + item + ".0.0&messages=" + item + ".1", null)
            .json()
            .at("/messages/0");
    assertThat(Stream.of("/room_id", "/user_id", "/content", "/data/user_id"))
        .map(pointer -> message.at(pointer).asText())
        .containsExactly(roomId, userId, ref, ref);
    assertThat(
            callAs(ref, "GET", "/users?ids=" + item + "," + user.id(), null)
                .fieldValues("users", "user_id"))
        .containsExactlyInAnyOrder(userId, user.id());
    assertThat(
            shop.call("GET", "/admin/users?external_id=" + encode(id), null)
                .fieldValues("users", "user_id"))
        .containsExactly(userId);
    assertThat(
            shop.call("GET", "/admin/rooms?external_id=" + encode(id), null)
                .fieldValues("rooms", "room_id"))
        .containsExactly(roomId);
  }

  @Test
  void shouldFindADirectRoomThatExistedBeforeItsExternalId() {
    ApiUser other = api.createUser();
    RoomId direct = api.createDirectRoom(other, user);
    String id = api.newUsername();

    shop.postRoom(
        Map.of(
            "room_type",
            "direct",
            "managed",
            false,
            "external_id",
            id,
            "member_ids",
            List.of(user.id(), other.id())));

    assertThat(shop.callAs(user, "GET", "/rooms/external:" + id, null).text("room_id"))
        .isEqualTo(direct.toString());
  }

  @Test
  void shouldLetNoUserProbeForExternalIds() {
    String known = "/users/external:id-" + user.username();
    ApiUser member = api.createUser();
    String relay = api.createApiKey(api.newUsername(), Right.READ, Right.WRITE);

    assertThat(member.get(known).body()).isEqualTo(member.get("/users/" + UNKNOWN).body());
    assertThat(shop.callAs(relay, member, "GET", known, null).body())
        .contains("needs the manage right")
        .isEqualTo(shop.callAs(relay, member, "GET", "/users/" + UNKNOWN, null).body());
    assertThat(api.admin().get(known).text("user_id")).isEqualTo(user.id());
  }

  @Test
  void shouldRejectBadInputClearly() {
    assertThat(callAs(UNKNOWN, "GET", "/users/me", null).text("detail"))
        .isEqualTo("Kodama-User: no user has the external ID unknown");
    assertThat(shop.call("GET", "/admin/rooms/external:%00", null).status()).isEqualTo(404);
    assertThat(shop.call("GET", "/admin/owned-rooms?user_ids=external:%25", null).text("detail"))
        .contains("percent-encoding");
    assertThat(shop.call("GET", "/admin/users?external_id=a&role=guest", null).status())
        .isEqualTo(422);
    assertThat(shop.call("GET", "/admin/users?external_id=unknown", null).json().path("users"))
        .isEmpty();
    assertThat(
            shop.call(
                    "PATCH",
                    "/admin/users/external:id-" + user.username(),
                    "{\"phone\":\"1\",\"phone\":\"2\"}")
                .text("detail"))
        .contains("Send each field once");
  }

  private TestResponse callAs(String ref, String method, String path, @Nullable Object body) {
    Map<String, String> headers =
        Map.of("Authorization", "Bearer " + ApiFixture.CONFIGURED_KEY, "Kodama-User", encode(ref));
    return api.client.exchange(method, Api.BASE + path, body, headers);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
