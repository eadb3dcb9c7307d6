package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.auth.Secrets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests signing in by QR code. */
class SignInCodesIT {

  private static final Map<String, String> PASSWORD = Map.of("password", ApiFixture.PASSWORD);

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.registerUser();

  private String createCode() {
    return ann.post("/auth/qr-code", PASSWORD).text("code");
  }

  private TestResponse account(String code) {
    return api.client.call(null, "POST", "/auth/qr-code/account", Map.of("code", code));
  }

  private TestResponse signIn(String code) {
    return api.client.call(
        null, "POST", "/auth/qr-code/sign-in", Map.of("code", code, "device_id", "phone"));
  }

  private void assertInvalid(String code) {
    assertThat(account(code).status()).isEqualTo(404);
    assertThat(signIn(code).status()).isEqualTo(404);
  }

  @Test
  void shouldShowAccountThenSignInOnceAndAudit() {
    TestResponse created = ann.post("/auth/qr-code", PASSWORD);
    String code = created.text("code");
    assertThat(created.text("url")).endsWith("/qr#" + code);
    assertThat(account(code).text("username")).isEqualTo(ann.username());

    List<CompletableFuture<Integer>> attempts =
        Stream.generate(
                () ->
                    CompletableFuture.supplyAsync(
                        () -> signIn(code).status(), Thread::startVirtualThread))
            .limit(4)
            .toList();

    assertThat(attempts.stream().map(CompletableFuture::join))
        .containsExactlyInAnyOrder(200, 404, 404, 404);
    assertThat(ann.get("/auth/sign-ins").json().findValuesAsText("device_id"))
        .hasSize(2)
        .contains("phone");
    TestResponse audit = api.admin().get("/admin/audit?user_id=" + ann.userId());
    assertThat(audit.json().findValuesAsText("action"))
        .containsOnlyOnce("sign_in_code_created", "sign_in_code_used");
    assertThat(audit.body()).doesNotContain(code);
  }

  @Test
  void shouldRequireSessionAndPassword() {
    assertThat(ann.post("/auth/qr-code", Map.of("password", "a typo")).code())
        .isEqualTo("wrong_password");
    ApiUser issued = api.withTokenFrom(ApiFixture.CONFIGURED_KEY, ann);
    assertThat(issued.post("/auth/qr-code", PASSWORD).code()).isEqualTo("not_allowed");
  }

  @Test
  void shouldExpireAfterTwoMinutes() {
    Instant before = ApiFixture.now();
    var hash = Secrets.hash(createCode());
    var store = new SignInCodeStore(api.database);

    assertThat(store.find(hash, before.plusSeconds(119))).isPresent();
    assertThat(store.consume(hash, "", ApiFixture.now().plusSeconds(121))).isEmpty();
  }

  @Test
  void shouldRejectReplacedRevokedAndMalformedCodes() {
    String first = createCode();
    String second = createCode();
    assertInvalid(first);

    assertThat(ann.delete("/auth/qr-code").status()).isEqualTo(204);

    assertInvalid(second);
    assertInvalid("木霊");
    assertThat(api.client.call(null, "POST", "/auth/qr-code/sign-in", Map.of()).status())
        .isEqualTo(422);
  }

  @Test
  void shouldEndWithItsSession() {
    String code = createCode();
    ann.delete(
        "/auth/sign-ins/"
            + ann.get("/auth/sign-ins").json().at("/sign_ins/0/sign_in_id").textValue());
    assertInvalid(code);
  }

  @Test
  void shouldEndWhenPasswordChanges() {
    String code = createCode();
    ann.put(
        "/auth/password",
        Map.of("password", ApiFixture.PASSWORD, "new_password", "staple in the rain"));
    assertInvalid(code);
  }

  @Test
  void shouldEndWhenUserIsDeactivated() {
    String code = createCode();
    api.updateUser(ann, "deactivated", true);
    assertInvalid(code);
  }
}
