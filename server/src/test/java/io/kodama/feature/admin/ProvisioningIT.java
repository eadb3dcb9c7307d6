package io.kodama.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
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
  void shouldAdoptAnExistingUserOnlyWithoutRejectExisting() {
    ApiUser member = api.createUser();
    List<Map<String, String>> requested = List.of(withNewId(member.username()));

    assertThat(create(true, requested).code()).isEqualTo("username_taken");
    assertThat(create(true, List.of(Map.of("username", member.username()))).code())
        .isEqualTo("username_taken");
    assertThat(id(create(false, requested))).isEqualTo(member.id());
    assertThat(id(create(true, requested))).as("its id is known now").isEqualTo(member.id());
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
