package io.kodama.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.auth.ApiKeyService;
import io.kodama.core.store.Right;
import io.kodama.core.user.ApiKeyStore;
import io.kodama.feature.health.HealthProbe;
import io.kodama.feature.health.HealthProbes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the administration and the expiry of API keys. */
class ApiKeyRoutesIT {

  private static final String PATH = "/admin/api-keys";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser admin = api.admin();
  private final String name = api.newUsername();

  @AfterEach
  void reset() {
    api.resetConfig();
    api.apiKeys.revoke(name);
  }

  private int statusWith(String key) {
    return api.client.call(key, "GET", "/stats").status();
  }

  private String state() {
    TestResponse list = admin.get(PATH);
    return list.fieldValues("api_keys", "state")
        .get(list.fieldValues("api_keys", "name").indexOf(name));
  }

  private ApiKeyService serviceIn(Duration offset) {
    return new ApiKeyService(
        new ApiKeyStore(api.database),
        Optional.empty(),
        Optional::empty,
        InstantSource.offset(InstantSource.system(), offset));
  }

  @Test
  void shouldShowAKeyOnceAndRevokeItWithItsTokens() {
    TestResponse created = admin.post(PATH, Map.of("name", name));
    ApiUser user = api.withTokenFrom(created.text("key"), api.createUser());
    assertThat(admin.get(PATH).body()).contains(name).doesNotContain(created.text("key"));
    assertThat(admin.post(PATH, Map.of("name", name)).code()).isEqualTo("taken");
    assertThat(
            admin.get("/admin/audit?action=api_key_made&limit=1").fieldValues("entries", "user_id"))
        .containsExactly(admin.id());

    assertThat(admin.delete(PATH + "/" + created.text("key_id")).status()).isEqualTo(204);

    assertThat(statusWith(created.text("key"))).isEqualTo(401);
    assertThat(user.get("/users/me").status()).isEqualTo(401);
    assertThat(state()).isEqualTo("revoked");
  }

  @Test
  void shouldWarnAndThenExpireAKeyWithItsTokens() {
    String key = admin.post(PATH, Map.of("name", name, "expires_in", 20 * 86_400)).text("key");
    ApiUser user = api.withTokenFrom(key, api.createUser());
    HealthProbe probe =
        HealthProbes.apiKeys(
            () -> api.apiKeys.list().stream().filter(one -> one.name().equals(name)).toList());
    assertThat(probe.run(ApiFixture.now(), Optional.empty())).isEmpty();
    assertThat(
            probe
                .run(ApiFixture.now().plus(Duration.ofDays(7)), Optional.empty())
                .orElseThrow()
                .detail())
        .contains(name);

    ApiKeyService later = serviceIn(Duration.ofDays(20));
    assertThat(later.verify(key)).isEmpty();
    later.revokeExpired();
    api.revocations.refresh();

    assertThat(user.get("/users/me").status()).isEqualTo(401);
    assertThat(state()).isEqualTo("expired");
    assertThat(admin.post(PATH, Map.of("name", name)).status()).isEqualTo(201);
  }

  @Test
  void shouldApplyTheMaximumLifetimeToExistingAndNewKeys() {
    String key =
        ((ApiKeyService.CreationResult.Created)
                serviceIn(Duration.ofDays(-31)).create(name, Set.of(Right.READ), null))
            .key();
    assertThat(statusWith(key)).isEqualTo(200);

    api.configure("api-keys.max-lifetime", "30d");

    assertThat(statusWith(key)).isEqualTo(401);
    assertThat(admin.post(PATH, Map.of("name", name, "expires_in", 31 * 86_400)).status())
        .isEqualTo(422);
    TestResponse created = admin.post(PATH, Map.of("name", name));
    assertThat(
            Duration.between(
                Instant.parse(created.text("created_at")),
                Instant.parse(created.text("expires_at"))))
        .hasDays(30);
    api.resetConfig();
    assertThat(statusWith(key)).as("expiry is permanent").isEqualTo(401);
  }

  @Test
  void shouldNotLetAKeyOutliveItself() {
    String key = api.createApiKey(name, Right.values());
    api.configure("api-keys.max-lifetime", "30d");
    for (String token : List.of(key, api.withTokenFrom(key, admin).token())) {
      assertThat(api.client.call(token, "POST", PATH, Map.of("name", "next")).status())
          .isEqualTo(403);
      assertThat(
              api.client
                  .call(
                      token,
                      "PATCH",
                      "/admin/config",
                      Map.of("values", Map.of("api-keys.max-lifetime", "60d")))
                  .status())
          .isEqualTo(403);
    }
  }

  @Test
  void shouldRejectInvalidFields() {
    assertThat(
            admin
                .patch("/admin/config", Map.of("values", Map.of("api-keys.max-lifetime", "6M")))
                .status())
        .isEqualTo(422);
    assertThat(
            List.of(
                Map.of("name", "a b"),
                Map.of("name", name, "rights", List.of()),
                Map.of("name", name, "rights", List.of("read", "root")),
                Map.of("name", name, "expires_in", 0),
                Map.of("name", name, "expires_in", Long.MAX_VALUE),
                Map.of("name", name, "expires_at", "2099-01-01T00:00:00Z")))
        .allMatch(body -> admin.post(PATH, body).status() == 422);
  }
}
