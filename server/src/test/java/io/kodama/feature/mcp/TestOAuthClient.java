package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.minidev.json.JSONObject;

/**
 * A registered client that sends OAuth requests. Arguments are pairs of a name and a value that
 * replace the defaults.
 */
public final class TestOAuthClient {

  static final String REDIRECT = "https://assistant.example/callback?tenant=1";
  static final String STATE = "a b&c=é+;";
  static final CodeVerifier VERIFIER = new CodeVerifier();

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  final TestResponse registration;
  final String id;
  private final URI base;

  public TestOAuthClient(URI base, String authentication) {
    this.base = base;
    Map<String, Object> metadata =
        Map.of(
            "client_name",
            "Desk",
            "redirect_uris",
            List.of(REDIRECT),
            "token_endpoint_auth_method",
            authentication);
    registration = register(JSONObject.toJSONString(metadata));
    assertThat(registration.status()).as(registration.body()).isEqualTo(201);
    id = registration.text("client_id");
  }

  TestResponse register(String json) {
    return send("POST", "/oauth/register", json, "Content-Type", "application/json");
  }

  /** Requests authorization, and returns the API path that the consent page would call. */
  public String authorize(String... changes) {
    Map<String, String> defaults =
        Map.of(
            "response_type",
            "code",
            "redirect_uri",
            REDIRECT,
            "state",
            STATE,
            "code_challenge",
            CodeChallenge.compute(CodeChallengeMethod.S256, VERIFIER).getValue(),
            "code_challenge_method",
            "S256",
            "resource",
            base + "/api/v1/mcp");
    TestResponse reply =
        send("GET", "/oauth/authorize?" + form(defaults, changes), "", "Accept", "text/html");
    String page = reply.headers().firstValue("Location").orElseThrow();
    assertThat(page).startsWith(base + "/authorize/");
    return page.replace(base + "/authorize/", "/auth/consents/");
  }

  String code(ApiUser user, String scope) {
    return parameter(user.post(authorize(), Map.of("scope", scope)).text("redirect_url"), "code");
  }

  TestResponse redeem(String code, String... changes) {
    Map<String, String> defaults =
        Map.of(
            "grant_type",
            "authorization_code",
            "code",
            code,
            "redirect_uri",
            REDIRECT,
            "code_verifier",
            VERIFIER.getValue());
    return post("/oauth/token", form(defaults, changes));
  }

  public TestResponse connect(ApiUser user, String scope) {
    TestResponse tokens = redeem(code(user, scope));
    assertThat(tokens.status()).as(tokens.body()).isEqualTo(200);
    return tokens;
  }

  public TestResponse refresh(TestResponse tokens, String... changes) {
    return post(
        "/oauth/token",
        form(
            Map.of("grant_type", "refresh_token", "refresh_token", tokens.text("refresh_token")),
            changes));
  }

  public TestResponse revoke(String token, String... changes) {
    return post("/oauth/revoke", form(Map.of("token", token), changes));
  }

  static String parameter(String url, String name) {
    return URLUtils.parseParameters(URI.create(url).getRawQuery()).get(name).getFirst();
  }

  private String form(Map<String, String> defaults, String... changes) {
    Map<String, List<String>> all = new HashMap<>(Map.of("client_id", List.of(id)));
    defaults.forEach((name, value) -> all.put(name, List.of(value)));
    for (int i = 0; i < changes.length; i += 2) {
      all.put(changes[i], List.of(changes[i + 1]));
    }
    return URLUtils.serializeParameters(all);
  }

  TestResponse post(String path, String form) {
    return send("POST", path, form, "Content-Type", "application/x-www-form-urlencoded");
  }

  TestResponse send(String method, String path, String body, String... headers) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(base + path))
            .timeout(ApiFixture.TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .headers(headers)
            .build();
    HttpResponse<String> response =
        HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    return new TestResponse(response.statusCode(), response.headers(), response.body());
  }
}
