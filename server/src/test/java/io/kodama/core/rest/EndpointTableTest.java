package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kodama.core.rest.EndpointTable.Match;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointTableTest {

  private final Endpoint getUser = endpoint("GET", "/users/:user_id");
  private final Endpoint deleteUser = endpoint("DELETE", "/users/:id");
  private final Endpoint getPresence = endpoint("GET", "/users/:user_id/presence");
  private final Endpoint getSelf = endpoint("GET", "/users/me");
  private final EndpointTable table =
      new EndpointTable("/api", List.of(getUser, deleteUser, getPresence, getSelf));

  private static Endpoint endpoint(String method, String path) {
    return Endpoint.unauthenticated(method, path, _ -> ApiResponse.noContent());
  }

  @Test
  void shouldPreferLiteralSegments() {
    assertThat(table.find("GET", "/api/users/me")).isEqualTo(new Match.Found(getSelf, Map.of()));
  }

  @Test
  void shouldUseAParameterIfTheLiteralLacksThePathOrTheMethod() {
    assertThat(table.find("GET", "/api/users/me/presence"))
        .isEqualTo(new Match.Found(getPresence, Map.of("user_id", "me")));
    assertThat(table.find("DELETE", "/api/users/me"))
        .isEqualTo(new Match.Found(deleteUser, Map.of("id", "me")));
  }

  @Test
  void shouldServeHeadAndIgnoreATrailingSlash() {
    assertThat(table.find("HEAD", "/api/users/7/"))
        .isEqualTo(new Match.Found(getUser, Map.of("user_id", "7")));
  }

  @Test
  void shouldDecodeParametersOnceAndKeepPlusSigns() {
    assertThat(table.find("GET", "/api/users/+1%2F%2541%E6%9C%A8"))
        .isEqualTo(new Match.Found(getUser, Map.of("user_id", "+1/%41木")));
    assertThatIllegalArgumentException().isThrownBy(() -> table.find("GET", "/api/users/%zz"));
  }

  @Test
  void shouldListTheMethodsOfAPath() {
    assertThat(table.find("PUT", "/api/users/7"))
        .isEqualTo(new Match.OtherMethod("GET, HEAD, DELETE"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "/", "/api", "/api/users", "/api/users/", "/api/users/7/x", "/users/7"})
  void shouldNotFindOtherPaths(String path) {
    assertThat(table.find("GET", path)).isEqualTo(new Match.NotFound());
  }
}
