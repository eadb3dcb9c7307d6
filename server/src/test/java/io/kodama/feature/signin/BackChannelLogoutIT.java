package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.platform.config.TeamOverrides;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackChannelLogoutIT {

  private final ApiFixture api = ApiFixture.shared();
  private final FakeIdentityProvider provider = new FakeIdentityProvider();
  private final ValidatingApiClient server =
      api.serve(
          TeamOverrides.NONE,
          provider.config("company", List.of(), Map.of()),
          provider.config("other", List.of(), Map.of()));
  private final HttpClient http = HttpClient.newHttpClient();
  private final String ann = api.newUsername();

  @AfterEach
  void close() {
    provider.close();
    http.close();
  }

  private TestResponse post(String path, Object body) {
    return server.call(null, "POST", path, body);
  }

  private TestResponse signIn(String subject, @Nullable String sid) {
    return redeem(subject, authenticate(subject, sid));
  }

  private TestResponse authenticate(String subject, @Nullable String sid) {
    TestResponse flow = post("/auth/providers/company", "");
    Map<String, String> callback =
        new HashMap<>(
            provider.signIn(flow.text("url"), claims -> claims.subject(subject).claim("sid", sid)));
    callback.put("ticket", flow.text("ticket"));
    return post("/auth/providers/company/identity", callback);
  }

  private TestResponse redeem(String subject, TestResponse identity) {
    return identity.json().get("known").asBoolean()
        ? post("/auth/identity", Map.of("identity", identity.text("identity")))
        : post(
            "/auth/identity/account",
            Map.of("identity", identity.text("identity"), "username", subject));
  }

  private int send(String providerId, String token) {
    HttpRequest request =
        HttpRequest.newBuilder(
                server.base().resolve("/openid/" + providerId + "/backchannel-logout"))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString("logout_token=" + token))
            .build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join().statusCode();
  }

  private boolean isActive(TestResponse session) {
    return server.call(session.text("access_token"), "GET", "/users/me").status() == 200;
  }

  @Test
  void shouldEndOnlyTheNamedSession() {
    TestResponse laptop = signIn(ann, "laptop");
    TestResponse phone = signIn(ann, "phone");
    TestResponse withoutSid = signIn(ann, null);
    String phoneLogout = provider.logoutToken(claims -> claims.claim("sid", "phone"));

    assertThat(send("other", phoneLogout)).isEqualTo(200);
    assertThat(
            send(
                "company",
                provider.logoutToken(claims -> claims.subject(ann).claim("sid", "laptop"))))
        .isEqualTo(200);

    assertThat(List.of(laptop, phone, withoutSid))
        .map(this::isActive)
        .containsExactly(false, true, false);
    assertThat(
            post("/auth/refresh", Map.of("refresh_token", laptop.text("refresh_token"))).status())
        .isEqualTo(401);
    assertThat(api.admin().get("/admin/audit?action=signed_out&limit=1").body())
        .contains("back_channel_logout");
    assertThat(send("company", phoneLogout)).isEqualTo(200);
    assertThat(isActive(phone)).isFalse();
  }

  @Test
  void shouldEndAllSessionsOfASubjectOnce() {
    List<TestResponse> sessions =
        List.of(signIn(ann, "1"), signIn(ann, "2"), signIn(api.newUsername(), "3"));
    String token = provider.logoutToken(claims -> claims.subject(ann));

    assertThat(send("company", token)).isEqualTo(200);
    assertThat(sessions).map(this::isActive).containsExactly(false, false, true);

    TestResponse later = signIn(ann, "4");
    assertThat(send("company", token)).isEqualTo(400);
    assertThat(isActive(later)).isTrue();
  }

  @Test
  void shouldEndTheTicketsOfAnEndedSession() {
    TestResponse unregistered = authenticate(ann, ann + "1");
    signIn(ann, ann + "1");
    List<TestResponse> ended =
        List.of(authenticate(ann, ann + "1"), authenticate(ann, null), unregistered);
    TestResponse other = authenticate(ann, ann + "2");
    TestResponse third = authenticate(ann, ann + "3");

    send("company", provider.logoutToken(claims -> claims.subject(ann).claim("sid", ann + "1")));
    assertThat(ended).map(ticket -> redeem(ann, ticket).status()).containsOnly(403);
    assertThat(redeem(ann, other).status()).isEqualTo(200);

    send("company", provider.logoutToken(claims -> claims.subject(ann)));
    assertThat(redeem(ann, third).code()).isEqualTo("identity_invalid");
    assertThat(isActive(signIn(ann, ann + "1"))).as("a later sign-in with the same sid").isTrue();
  }

  @Test
  void shouldEndAQrSignInThatWaitsForItsSecondFactor() {
    String token = signIn(ann, ann).text("access_token");
    var proof = Map.of("password", ApiFixture.PASSWORD);
    server.call(
        token,
        "PUT",
        "/auth/password",
        Map.of("password", "", "new_password", ApiFixture.PASSWORD));
    token = signIn(ann, ann).text("access_token");
    TestResponse setup = server.call(token, "POST", "/auth/two-factor", proof);
    var confirmation =
        Map.of(
            "ticket",
            setup.text("ticket"),
            "code",
            new AuthenticatorApp(setup.text("secret")).code(Instant.now(), 0));
    String recoveryCode =
        server
            .call(token, "PUT", "/auth/two-factor", confirmation)
            .json()
            .at("/recovery_codes/0")
            .asText();
    String qrCode = server.call(token, "POST", "/auth/qr-code", proof).text("code");
    String ticket = post("/auth/qr-code/sign-in", Map.of("code", qrCode)).text("ticket");

    send("company", provider.logoutToken(claims -> claims.claim("sid", ann)));

    assertThat(
            post("/auth/two-factor/sign-in", Map.of("ticket", ticket, "code", recoveryCode))
                .status())
        .isEqualTo(403);
  }

  @Test
  void shouldRejectInvalidTokens() {
    TestResponse session = signIn(ann, null);
    List<Consumer<JWTClaimsSet.Builder>> faults =
        List.of(
            claims -> claims.issuer("https://other.example"),
            claims -> claims.audience("other"),
            claims -> claims.subject(null),
            claims -> claims.jwtID(null),
            claims -> claims.claim("nonce", "n"),
            claims -> claims.claim("events", Map.of()),
            claims -> claims.expirationTime(Date.from(Instant.EPOCH)),
            claims -> claims.issueTime(Date.from(Instant.now().plusSeconds(3_600))));
    assertThat(faults)
        .map(
            fault ->
                send("company", provider.logoutToken(claims -> fault.accept(claims.subject(ann)))))
        .containsOnly(400);

    String[] parts = provider.logoutToken(claims -> claims.subject(ann)).split("\\.", -1);
    String unsigned = "eyJhbGciOiJub25lIn0." + parts[1] + ".";
    String otherSignature =
        provider.logoutToken(_ -> {}).replaceFirst("\\..*\\.", "." + parts[1] + ".");
    assertThat(List.of("", "%zz", "bnVsbA.bnVsbA.AA", unsigned, otherSignature))
        .map(token -> send("company", token))
        .containsOnly(400);
    assertThat(isActive(session)).isTrue();
  }
}
