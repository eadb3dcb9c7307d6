package io.kodama.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which account {@code POST /admin/users} returns for a username and an external ID. */
class ProvisioningIT {

  private final ApiFixture api = ApiFixture.shared();

  private TestResponse create(boolean rejectExisting, List<Map<String, String>> users) {
    Map<String, Object> body = Map.of("users", users, "reject_existing", rejectExisting);
    return api.client.call(ApiFixture.CONFIGURED_KEY, "POST", "/admin/users", body);
  }

  private TestResponse create(Map<String, ?> user) {
    return api.admin().post("/admin/users", Map.of("users", List.of(user)));
  }

  private TestResponse createRoom(Map<String, ?> room) {
    return api.admin().post("/admin/rooms", Map.of("rooms", List.of(room)));
  }

  private static Map<String, Object> with(Map<String, ?> fields, String name, Object value) {
    Map<String, Object> all = new HashMap<>(fields);
    all.put(name, value);
    return all;
  }

  private Map<String, String> withNewId(String username) {
    return Map.of("username", username, "external_id", "customer-" + api.newUsername());
  }

  private static String id(TestResponse reply) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    return reply.fieldValues("users", "user_id").getFirst();
  }

  @Test
  void shouldNeverLinkNewExternalIdToAdminOrBot() {
    String innocent = api.newUsername();
    for (ApiUser privileged : List.of(api.admin(), api.createBot("read"))) {
      String name = privileged.username().toUpperCase(Locale.ROOT);

      TestResponse reply = create(false, List.of(withNewId(innocent), withNewId(name)));

      assertThat(reply.code()).isEqualTo("username_taken");
      assertThat(api.users.findCredentials(innocent)).as("all or none").isEmpty();
    }
  }

  @Test
  void shouldNotGiveOneAccountTwoExternalIds() {
    String name = api.newUsername();

    assertThat(create(false, List.of(withNewId(name), withNewId(name))).status()).isEqualTo(422);
    assertThat(api.users.findCredentials(name)).isEmpty();

    id(create(false, List.of(withNewId(name))));
    assertThat(create(false, List.of(withNewId(name))).status()).isEqualTo(422);
  }

  @Test
  void shouldLinkAnExistingUserOnlyOnRequest() {
    ApiUser member = api.createUser();
    List<Map<String, String>> requested = List.of(withNewId(member.username()));

    assertThat(create(requested.getFirst()).code()).isEqualTo("username_taken");
    assertThat(create(true, requested).code()).isEqualTo("username_taken");
    assertThat(create(true, List.of(Map.of("username", member.username()))).code())
        .isEqualTo("username_taken");
    assertThat(id(create(false, requested))).isEqualTo(member.id());
    assertThat(id(create(true, requested))).as("its id is known now").isEqualTo(member.id());
  }

  @Test
  void shouldNeverReturnAnAccountThatIsLessRestrictedThanRequested() {
    String employee = api.createUser().username();
    Map<String, String> known = withNewId(api.newUsername());
    id(create(known));

    Map.of("guest", true, "managed", true, "expires_at", "2999-01-01T00:00:00Z")
        .forEach(
            (field, value) -> {
              for (Map<String, String> user :
                  List.of(withNewId(employee), Map.of("username", employee), known)) {
                Map<String, Object> restricted = with(user, field, value);
                assertThat(create(restricted).status()).as("%s", restricted).isEqualTo(409);
                Map<String, ?> link =
                    Map.of("users", List.of(restricted), "reject_existing", false);
                assertThat(api.admin().post("/admin/users", link).status()).isEqualTo(409);
              }
              Map<String, String> twice = withNewId(api.newUsername());
              List<?> batch = List.of(twice, with(twice, field, value));
              assertThat(api.admin().post("/admin/users", Map.of("users", batch)).status())
                  .isEqualTo(409);
              Map<String, Object> customer = with(twice, field, value);
              assertThat(id(create(customer))).isEqualTo(id(create(customer)));
            });
    assertThat(create(Map.of("username", api.admin().username())).status()).isEqualTo(409);
  }

  @Test
  void shouldApplyAProfileByExternalIdAndRejectItByUsername() {
    Map<String, String> known = withNewId(api.newUsername());
    String path = "/admin/users/" + id(create(with(known, "department", "Sales")));
    assertThat(api.admin().patch(path, Map.of()).text("department")).isEqualTo("Sales");

    Map.of(
            "display_name",
            "Ann",
            "email",
            api.newUsername() + "@example.org",
            "job_title",
            "Potter",
            "data",
            Map.of("level", 2))
        .forEach(
            (field, value) -> {
              Map<String, Object> byName = Map.of("username", known.get("username"), field, value);
              assertThat(create(byName).status()).as(field).isEqualTo(409);
              id(create(with(known, field, value)));
              id(create(byName));
            });
    assertThat(api.admin().patch(path, Map.of()).body())
        .contains("Ann", "@example.org", "Potter", "level");
  }

  @Test
  void shouldNeverReturnARoomOfAnotherKind() {
    ApiUser ann = api.createUser();
    List<String> pair = List.of(ann.id(), api.createUser().id());
    Map<String, Object> channel =
        Map.of("room_type", "channel", "external_id", api.newUsername(), "member_ids", pair);
    Map<String, Object> direct =
        Map.of("room_type", "direct", "external_id", api.newUsername(), "member_ids", pair);
    String path =
        "/rooms/"
            + createRoom(with(with(channel, "name", "Vases"), "topic", "Blue"))
                .fieldValues("rooms", "room_id")
                .getFirst();

    assertThat(List.of(channel, direct, direct)).allMatch(room -> createRoom(room).status() == 201);
    assertThat(List.of("name", "topic")).map(ann.get(path)::text).containsExactly("Vases", "Blue");
    assertThat(
            List.of(
                with(channel, "room_type", "group"),
                with(channel, "room_type", "direct"),
                with(direct, "member_ids", List.of(ann.id(), api.createUser().id())),
                with(direct, "name", "Vases"),
                with(direct, "topic", "Vases"),
                with(direct, "data", Map.of("level", 2))))
        .allMatch(room -> createRoom(room).status() == 422);
    ann.delete(path);
  }

  @Test
  void shouldApplyANewUsernameButNotUndoAChange() {
    Map<String, String> first = withNewId(api.newUsername());
    String user = id(create(first));
    Map<String, Object> renamed = with(first, "username", api.newUsername());
    String chosen = api.newUsername();

    assertThat(create(renamed).fieldValues("users", "username"))
        .isEqualTo(List.of(renamed.get("username")));
    assertThat(api.admin().get("/users/" + user).text("username"))
        .isEqualTo(renamed.get("username"));
    api.admin().patch("/admin/users/" + user, Map.of("username", chosen));
    assertThat(List.of(create(first), create(renamed)))
        .allSatisfy(
            reply -> assertThat(reply.fieldValues("users", "username")).containsExactly(chosen));
  }

  @Test
  void shouldChangeNoUsernameIfAnyItemIsRejected() {
    String taken = api.createUser().username();
    Map<String, String> ann = withNewId(api.newUsername());
    Map<String, String> bob = withNewId(api.newUsername());
    String user = id(create(true, List.of(ann, bob)));
    Map<String, Object> renamed = with(ann, "username", api.newUsername());

    Map.of(with(bob, "username", taken), 409, withNewId(taken), 409, ann, 422)
        .forEach(
            (other, status) -> {
              TestResponse reply =
                  api.admin().post("/admin/users", Map.of("users", List.of(renamed, other)));
              assertThat(reply.status()).as(reply.body()).isEqualTo(status);
              assertThat(reply.text("detail")).contains("username");
            });
    assertThat(api.admin().get("/users/" + user).text("username")).isEqualTo(ann.get("username"));
  }

  @Test
  void shouldRejectANewMemberButAcceptARepeatedRequest() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    ApiUser ken = api.createUser();
    Map<String, Object> first =
        Map.of(
            "room_type",
            "group",
            "name",
            "Order",
            "external_id",
            api.newUsername(),
            "member_ids",
            List.of(ann.id(), bob.id()));
    String path = "/rooms/" + createRoom(first).fieldValues("rooms", "room_id").getFirst();
    Map<String, Object> larger =
        with(with(first, "name", "Vases"), "member_ids", List.of(ann.id(), ken.id()));

    assertThat(createRoom(larger).text("detail")).contains("member_ids", ken.id());
    assertThat(ann.get(path).text("name")).isEqualTo("Order");

    ann.delete(path + "/members/" + bob.id());
    ann.put(path + "/members/" + ken.id(), Map.of("role", "member"));
    assertThat(List.of(first, larger)).allMatch(room -> createRoom(room).status() == 201);
    assertThat(ann.get(path + "/members").fieldValues("members", "user_id"))
        .containsExactlyInAnyOrder(ann.id(), ken.id());
  }

  @Test
  void shouldCreateAndAuditOneUserForConcurrentCalls() {
    List<Map<String, String>> requested = List.of(withNewId(api.newUsername()));

    List<String> ids =
        IntStream.range(0, 8)
            .parallel()
            .mapToObj(_ -> id(create(true, requested)))
            .distinct()
            .toList();

    assertThat(ids).hasSize(1);
    TestResponse audit = api.admin().get("/admin/audit?user_id=" + ids.getFirst());
    assertThat(audit.fieldValues("entries", "action")).containsExactly("user_created");
  }
}
