package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rules that depend on when a user authenticated at the identity provider. */
@Tag("system")
class ProviderAuthenticationIT extends SignInPolicyScenario {

  private static final String PROMPT = "?prompt=login";

  private TestResponse authenticatedAgo(ApiUser user, String query, Duration age) {
    return authenticate(
        query,
        claims ->
            claims
                .subject(user.id())
                .claim("auth_time", Instant.now().minus(age).getEpochSecond()));
  }

  @Test
  void shouldCountTheSessionAgeFromTheAuthentication() {
    bySso(ann);
    assertThat(post("/auth/providers/company", "").text("url"))
        .doesNotContain("max_age=", "prompt=");
    policy("max-session-age", "12h");
    assertThat(post("/auth/providers/company", "").text("url")).contains("max_age=43200");
    assertThat(authenticatedAgo(ann, "", Duration.ofHours(13)).code())
        .isEqualTo("identity_invalid");
    TestResponse old = signIn(authenticatedAgo(ann, "", Duration.ofHours(10)).text("identity"));
    String unused = authenticatedAgo(ann, "", Duration.ofHours(10)).text("identity");
    TestResponse withoutAuthTime = signIn(identity(ann.id()));

    policy("max-session-age", "9h");

    assertThat(refresh(old).status()).isEqualTo(401);
    assertThat(signIn(unused).code()).isEqualTo("identity_invalid");
    assertThat(refresh(withoutAuthTime).status()).isEqualTo(200);
  }

  private static int changeAddress(ApiUser user, TestResponse callback) {
    return user.put(
            "/users/me/email",
            Map.of(
                "email",
                user.username() + "@new.example",
                "password",
                "",
                "ticket",
                callback.text("identity")))
        .status();
  }

  @Test
  void shouldReauthenticateOnceWithAFreshAuthenticationOfTheSameUser() {
    ApiUser user = bySso(ann);
    ApiUser other = bySso(api.registerUser());
    policy("sso-only", true);
    TestResponse fresh = authenticatedAgo(user, PROMPT, Duration.ZERO);

    assertThat(changeAddress(other, fresh)).isEqualTo(403);
    assertThat(changeAddress(user, fresh)).isEqualTo(200);
    assertThat(
            List.of(
                fresh,
                authenticatedAgo(user, "", Duration.ZERO),
                authenticatedAgo(user, PROMPT, Duration.ofMinutes(5)),
                authenticate(PROMPT, claims -> claims.subject(user.id()))))
        .map(callback -> changeAddress(user, callback))
        .containsOnly(403);
  }
}
