package io.kodama.core.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.AuthorizationIT;
import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.app.api.TestResponse;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests token validation for every operation. {@link AuthorizationIT} covers the permissions. */
class TokensIT {

  private final ApiFixture api = ApiFixture.shared();

  private List<Operation> operations(String scheme) {
    return api.description().operations().stream()
        .filter(operation -> api.description().securitySchemes(operation).contains(scheme))
        .toList();
  }

  private TestResponse call(Operation operation, Map<String, String> headers) {
    return api.client.exchange(
        operation.method(), operation.path().replaceAll("[{][a-z_]+[}]", "1"), null, headers);
  }

  @Test
  void shouldRequireValidToken() {
    ApiUser person = api.createUser();
    String signedByAnother =
        api.foreignTokens().issue(person.userId(), null, true, Duration.ofHours(1));
    String tampered = person.token().replaceFirst("[.].", ".A");
    List<Map<String, String>> headers =
        List.of(
            Map.of(),
            Map.of("Authorization", ""),
            Map.of("Authorization", "Bearer"),
            Map.of("Authorization", "Bearer "),
            Map.of("Authorization", "Bearer x"),
            Map.of("Authorization", "Bearer a.b.c"),
            Map.of("Authorization", "Basic " + person.token()),
            Map.of("Authorization", person.token()),
            Map.of("Authorization", "Bearer " + tampered),
            Map.of("Authorization", "Bearer " + signedByAnother),
            Map.of("Authorization", "Bearer kdm_made-up"),
            Map.of("Authorization", "Bearer " + "x".repeat(8000)));

    List<Operation> closed = operations("access_token");
    assertThat(closed).hasSizeGreaterThan(25);
    for (Operation operation : closed) {
      for (Map<String, String> header : headers) {
        TestResponse reply = call(operation, header);
        assertThat(reply.status()).as(operation.name() + header).isEqualTo(401);
        if (!operation.method().equals("HEAD")) {
          assertThat(reply.code()).isEqualTo("unauthenticated");
        }
      }
    }
  }

  @Test
  void shouldDistinguishExpiredFromInvalidToken() {
    String expired =
        api.tokens.issue(api.createUser().userId(), null, false, Duration.ofSeconds(-1));

    TestResponse reply = api.client.call(expired, "GET", "/users/me");

    assertThat(reply.status()).isEqualTo(401);
    assertThat(reply.code()).isEqualTo("token_expired");
  }

  @Test
  void shouldAcceptSchemeIgnoringCase() {
    Map<String, String> header = Map.of("Authorization", "bearer " + api.createUser().token());

    assertThat(api.client.exchange("GET", "/api/v1/users/me", null, header).status())
        .isEqualTo(200);
  }

  @Test
  void shouldRejectTokenOfUnknownUser() {
    String ghost = api.tokens.issue(new UserId(7), null, false, Duration.ofHours(1));

    assertThat(api.client.call(ghost, "GET", "/users/me").status()).isEqualTo(401);
    assertThat(
            api.client.call(ghost, "PATCH", "/users/me", Map.of("display_name", "Ghost")).status())
        .isEqualTo(401);
  }
}
