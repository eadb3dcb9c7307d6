package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import org.junit.jupiter.api.Test;

class ApiPathsIT {

  @Test
  void shouldReserveThePathsOfTheApiAndOfEachMountedProtocol() {
    assertThat(ApiFixture.shared().createApi().paths())
        .accepts("/api", "/api/none", "/api/v1/users/me", "/openapi.yaml")
        .accepts("/scim/v2/Users", "/scim/Users", "/slack/socket", "/slack/api/auth.test")
        .accepts("/oauth/authorize", "/.well-known/oauth-authorization-server")
        .rejects("", "/", "/apixyz", "/api-docs/", "/manual/", "/rooms/1", "/authorize/x");
  }
}
