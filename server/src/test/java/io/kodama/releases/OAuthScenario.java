package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.releases.PlainApiClient.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** The part of a {@link ReleaseScenario} with the OAuth clients and grants of the MCP server. */
record OAuthScenario(ReleaseScenario scene) {

  private static final String REDIRECT = "https://assistant.example/callback";

  // The example in RFC 7636, appendix B.
  private static final String VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
  private static final String CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

  /**
   * @param authentication the form fields that identify the client
   */
  private record Client(PlainApiClient calls, String authentication) {

    Response redeem(String code) {
      return post(
          "/oauth/token",
          "grant_type=authorization_code&code=%s&redirect_uri=%s&code_verifier=%s"
              .formatted(code, REDIRECT, VERIFIER));
    }

    Response refresh(String token) {
      return post("/oauth/token", "grant_type=refresh_token&refresh_token=" + token);
    }

    Response post(String path, String form) {
      byte[] body = (form + "&" + authentication).getBytes(StandardCharsets.UTF_8);
      return calls.send(
          "POST", path, null, body, Map.of("Content-Type", "application/x-www-form-urlencoded"));
    }
  }

  void run() {
    Client confidential = register("confidential client", "client_secret_post");
    String first =
        confidential.redeem(authorize(confidential, "hana", "write")).text("refresh_token");
    confidential.refresh(first).requireSuccess();
    Response repeated = confidential.refresh(first);
    scene.store("OAuth access token", repeated.text("access_token"));
    scene.store("OAuth refresh token", repeated.text("refresh_token"));
    scene.store("used OAuth refresh token", first);

    Client open = register("public client", "none");
    scene.store(
        "read-only OAuth token",
        open.redeem(authorize(open, "token from a key", "read")).text("access_token"));
    String revoked = open.redeem(authorize(open, "hana", "write")).text("access_token");
    open.post("/oauth/revoke", "token=" + revoked).requireSuccess();
    scene.store("revoked OAuth token", revoked);
    scene.store("authorization code", authorize(open, "ken", "write"));
  }

  private Client register(String name, String method) {
    Response client =
        scene
            .calls()
            .call(
                "POST",
                "/oauth/register",
                null,
                Map.of(
                    "client_name",
                    name,
                    "redirect_uris",
                    List.of(REDIRECT),
                    "token_endpoint_auth_method",
                    method));
    String secret = method.equals("none") ? "" : "&client_secret=" + client.text("client_secret");
    scene.store(name, "client_id=" + client.text("client_id") + secret);
    return new Client(scene.calls(), scene.stored(name));
  }

  /** Approves a request on the consent page and returns the authorization code. */
  private String authorize(Client client, String user, String scope) {
    String request =
        "/oauth/authorize?%s&response_type=code&redirect_uri=%s&code_challenge=%s&code_challenge_method=S256"
            .formatted(client.authentication().split("&", 2)[0], REDIRECT, CHALLENGE);
    String page =
        scene
            .calls()
            .call("GET", request, null, null)
            .headers()
            .firstValue("Location")
            .orElseThrow();
    return scene
        .call(
            user,
            "POST",
            page.replaceFirst(".*/authorize/", "/auth/consents/"),
            Map.of("scope", scope))
        .text("redirect_url")
        .replaceFirst(".*[?&]code=([^&]+).*", "$1");
  }

  static void verify(UpgradedServer server) {
    assertThat(send(server, server.stored("OAuth access token")).status()).isEqualTo(200);
    assertThat(
            server
                .get("hana", "/rooms/" + server.stored("room") + "/messages")
                .findValuesAsText("content"))
        .contains("Sent with OAuth");
    String readOnly = server.stored("read-only OAuth token");
    server.calls().mcp(readOnly, "tools/list", Map.of()).requireSuccess();
    assertThat(send(server, readOnly).status()).isEqualTo(403);
    assertThat(send(server, server.stored("revoked OAuth token")).status()).isEqualTo(401);

    Client open = new Client(server.calls(), server.stored("public client"));
    send(server, open.redeem(server.stored("authorization code")).text("access_token"))
        .requireSuccess();

    Client confidential = new Client(server.calls(), server.stored("confidential client"));
    String refreshed =
        confidential.refresh(server.stored("OAuth refresh token")).text("access_token");
    send(server, refreshed).requireSuccess();
    assertThat(confidential.refresh(server.stored("used OAuth refresh token")).status())
        .isEqualTo(400);
    assertThat(send(server, refreshed).status())
        .as("after the reuse of a refresh token")
        .isEqualTo(401);
  }

  private static Response send(UpgradedServer server, String token) {
    Map<String, ?> message = Map.of("room_id", server.stored("room"), "content", "Sent with OAuth");
    return server
        .calls()
        .mcp(token, "tools/call", Map.of("name", "send_message", "arguments", message));
  }
}
