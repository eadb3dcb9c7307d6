package io.kodama.feature.scim;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests SCIM with the requests of Authentik, whose userName is a login and which deletes unassigned
 * users.
 */
class AuthentikScimIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ScimClient scim = new ScimClient(api.client.base(), ApiFixture.CONFIGURED_KEY);

  private static String user(String login, String externalId) {
    return "{'userName': '%1$s', 'externalId': '%2$s', 'active': true, 'emails': [{'value': '%1$s@example.com', 'type': 'other', 'primary': true}]}"
        .formatted(login, externalId);
  }

  @ParameterizedTest
  @ValueSource(strings = {"email", "username"})
  void shouldLinkLocalAccountUnlessItIsPrivileged(String linkBy) {
    ApiUser mika = api.createUser();
    api.updateUser(mika, "email", mika.username() + "@example.com");
    api.configure("scim.link-by", linkBy);
    String body = user(mika.username(), mika.id());

    api.updateUser(mika, "admin", true);
    TestResponse refused = scim.send("POST", "/Users", body);
    api.updateUser(mika, "admin", false);

    assertThat(refused.status()).isEqualTo(409);
    assertThat(scim.create("/Users", body)).isEqualTo(mika.id());
  }

  @Test
  void shouldRestoreDeletedUserAfterReactivationOrIfConfigured() {
    String login = api.newUsername();
    String body = user(login, login);
    String id = scim.create("/Users", body);
    scim.send("DELETE", "/Users/" + id, "");
    api.admin().patch("/admin/users/" + id, Map.of("deactivated", false));
    assertThat(scim.create("/Users", body)).isEqualTo(id);

    api.configure("scim.restore-deleted", "true");
    scim.send("DELETE", "/Users/" + id, "");
    String namesake = scim.create("/Users", user(login, "another " + login));
    assertThat(namesake).isNotEqualTo(id);
    scim.send("DELETE", "/Users/" + namesake, "");
    assertThat(scim.create("/Users", body)).isEqualTo(id);
    assertThat(scim.get("/Users/" + id).json().get("active").asBoolean()).isTrue();

    api.resetConfig();
    scim.send("DELETE", "/Users/" + id, "");
    assertThat(scim.create("/Users", body)).isNotEqualTo(id);
  }

  @Test
  void shouldAcceptAsManyOperationsAsItAdvertises() {
    int limit = scim.get("/ServiceProviderConfig").json().at("/bulk/maxOperations").asInt();
    String group =
        "/Groups/" + scim.create("/Groups", "{'displayName': '" + api.newUsername() + "'}");
    String operation = "{'op': 'add', 'path': 'members', 'value': [{'value': '1'}]}";

    assertThat(limit).isGreaterThan(1_000);
    assertThat(scim.patch(group, String.join(",", Collections.nCopies(limit, operation))).status())
        .isEqualTo(204);
    scim.send("DELETE", group, "");
  }
}
