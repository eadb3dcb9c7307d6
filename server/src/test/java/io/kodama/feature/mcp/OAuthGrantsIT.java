package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.token.Tokens;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Right;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the scope, rotation, expiry and revocation of grants. */
@Tag("system")
class OAuthGrantsIT {

  private static final Duration ACCESS_TTL = Duration.ofHours(1);

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final TestOAuthClient client = new TestOAuthClient(api.client.base(), "none");

  private TestResponse call(String token, String method, Map<String, Object> params) {
    return api.client.call(
        token,
        "POST",
        "/mcp",
        Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params));
  }

  private TestResponse listTools(TestResponse tokens) {
    return call(tokens.text("access_token"), "tools/list", Map.of());
  }

  private void assertRevoked(TestResponse tokens) {
    assertThat(listTools(tokens).headers().firstValue("WWW-Authenticate").orElseThrow())
        .contains("invalid_token");
    assertThat(client.refresh(tokens).text("error")).isEqualTo("invalid_grant");
  }

  private OAuthGrants grantsAfter(Duration time) {
    InstantSource clock = InstantSource.fixed(ApiFixture.now().plus(time));
    McpClientService assistants =
        new McpClientService(
            new McpTokenStore(api.database), api.revocations, _ -> true, () -> 0, clock);
    return new OAuthGrants(new OAuthGrantStore(api.database), assistants, ACCESS_TTL, clock);
  }

  private Tokens refreshAfter(Duration time, String token) {
    return grantsAfter(time).refresh(client.id, token, null, Actor.OPERATOR);
  }

  @Test
  void shouldKeepReadGrantFromWriting() {
    TestResponse tokens = client.refresh(client.connect(ann, "read"), "scope", "read write");

    TestResponse sent =
        call(tokens.text("access_token"), "tools/call", Map.of("name", "send_message"));

    assertThat(tokens.text("scope")).isEqualTo("read");
    assertThat(sent.status()).isEqualTo(403);
    assertThat(sent.headers().firstValue("WWW-Authenticate").orElseThrow())
        .contains("insufficient_scope");
    assertThat(listTools(tokens).body()).contains("read_messages").doesNotContain("send_message");
  }

  @Test
  void shouldNarrowOnlyTheAccessToken() {
    TestResponse narrowed = client.refresh(client.connect(ann, "write"), "scope", "read");

    assertThat(listTools(narrowed).body()).contains("read_messages").doesNotContain("send_message");
    assertThat(listTools(client.refresh(narrowed)).body()).contains("send_message");
  }

  @Test
  void shouldAcceptEachSecretOnlyForItsPurpose() {
    String code = client.code(ann, "write");
    TestResponse tokens = client.redeem(code);
    String access = tokens.text("access_token");
    String refresh = tokens.text("refresh_token");

    assertThat(api.client.call(access, "GET", "/users/me").status()).isEqualTo(401);
    assertThat(client.refresh(tokens, "refresh_token", access).status()).isEqualTo(400);
    for (String other : List.of(code, refresh, refresh.substring(0, refresh.indexOf('.')))) {
      assertThat(call(other, "tools/list", Map.of()).status()).isEqualTo(401);
    }
    assertThat(listTools(tokens).status()).isEqualTo(200);
  }

  @Test
  void shouldRedeemCodeOnceAndRevokeOnReuse() {
    String code = client.code(ann, "write");

    List<TestResponse> issued =
        IntStream.range(0, 4)
            .parallel()
            .mapToObj(_ -> client.redeem(code))
            .filter(reply -> reply.status() == 200)
            .toList();

    assertThat(issued).singleElement().satisfies(this::assertRevoked);
  }

  @Test
  void shouldRepeatRotationOnlyUntilSuccessorIsUsed() {
    TestResponse first = client.connect(ann, "write");
    TestResponse second = client.refresh(first);
    assertThat(client.refresh(first).status()).isEqualTo(200);
    TestResponse third = client.refresh(second);
    assertThat(listTools(third).status()).isEqualTo(200);

    assertThat(client.refresh(first).text("error")).isEqualTo("invalid_grant");

    assertRevoked(third);
    assertThat(api.admin().get("/admin/audit").body())
        .contains("Desk (OAuth, write, assistant.example): refresh token reused");
  }

  @Test
  void shouldLimitRepetitionsOfRotation() {
    String token = client.connect(ann, "read").text("refresh_token");
    OAuthGrants grants = grantsAfter(Duration.ZERO);
    for (int i = 0; i <= OAuthGrantStore.MAX_RETRIES; i++) {
      grants.refresh(client.id, token, null, Actor.OPERATOR);
    }

    assertThatThrownBy(() -> grants.refresh(client.id, token, null, Actor.OPERATOR))
        .hasMessageContaining("already used");
  }

  @Test
  void shouldRevokeOnLateReuse() {
    TestResponse first = client.connect(ann, "write");
    TestResponse second = client.refresh(first);

    assertThatThrownBy(
            () -> refreshAfter(OAuthGrantStore.RETRY_PERIOD, first.text("refresh_token")))
        .hasMessageContaining("already used");
    assertRevoked(second);
  }

  @Test
  void shouldExpireCodesAndTokens() {
    ApiUser ben = api.registerUser();
    var code =
        new AuthorizationCodeGrant(
            new AuthorizationCode(client.code(ben, "read")), null, TestOAuthClient.VERIFIER);
    TestResponse tokens = client.connect(ben, "read");
    String refresh = tokens.text("refresh_token");
    Duration ttl = OAuthGrants.REFRESH_TTL;

    assertThatThrownBy(
            () -> grantsAfter(OAuthGrants.CODE_TTL).redeem(client.id, code, Actor.OPERATOR))
        .hasMessageContaining("expired");
    assertThat(grantsAfter(ACCESS_TTL).verify(tokens.text("access_token"))).isEmpty();
    assertThatThrownBy(() -> refreshAfter(ttl, refresh)).hasMessageContaining("expired");
    String extended = refreshAfter(ttl.minusDays(1), refresh).getRefreshToken().getValue();
    assertThat(refreshAfter(ttl.plusDays(1), extended).getAccessToken().getLifetime())
        .isEqualTo(3_600);
  }

  @Test
  void shouldEndWithTheIssuedTokenThatApprovedIt() {
    String key = api.newUsername();
    TestResponse tokens =
        client.connect(
            api.withTokenFrom(api.createApiKey(key, Right.READ, Right.WRITE, Right.MANAGE), ann),
            "read");
    assertThatThrownBy(() -> refreshAfter(Duration.ofDays(31), tokens.text("refresh_token")))
        .hasMessageContaining("expired");

    api.apiKeys.revoke(key);
    api.revocations.refresh();

    assertRevoked(tokens);
  }

  @Test
  void shouldListAuditAndRevokeLikeMcpToken() {
    TestResponse tokens = client.connect(ann, "read");
    TestResponse own = ann.get("/auth/assistants");
    String id = own.fieldValues("assistants", "assistant_id").getFirst();
    String credentials = "/admin/users/" + ann.id() + "/credentials";
    assertThat(own.fieldValues("assistants", "scope")).containsExactly("read");
    assertThat(api.admin().get(credentials).body()).contains(id, "mcp_token");
    assertThat(api.admin().get("/admin/audit").body())
        .contains("Desk (OAuth, read, assistant.example)");

    api.admin().delete(credentials + "/" + id);

    assertRevoked(tokens);
  }

  @Test
  void shouldEndWithAllCredentialsOfTheUser() {
    TestResponse tokens = client.connect(ann, "write");
    String code = client.code(ann, "write");

    api.admin().delete("/admin/users/" + ann.id() + "/sign-ins");

    assertRevoked(tokens);
    assertThat(client.redeem(code).text("error")).isEqualTo("invalid_grant");
  }

  @ParameterizedTest
  @ValueSource(strings = {"access_token", "refresh_token"})
  void shouldLetOnlyItsClientRevokeAGrant(String kind) {
    TestResponse tokens = client.connect(ann, "write");
    new TestOAuthClient(api.client.base(), "none").revoke(tokens.text(kind));
    assertThat(listTools(tokens).status()).isEqualTo(200);

    assertThat(client.revoke(tokens.text(kind)).status()).isEqualTo(200);

    assertRevoked(tokens);
    assertThat(client.revoke(tokens.text(kind)).status()).isEqualTo(200);
  }

  @Test
  void shouldExpireAndEvictOnlyUnusedClients() {
    client.connect(ann, "read");
    String unused = new TestOAuthClient(api.client.base(), "none").id;
    OAuthClientStore store = new OAuthClientStore(api.database, 1);
    Instant now = ApiFixture.now();
    Instant later = now.plus(OAuthClients.UNUSED_TTL);
    assertThat(store.find(unused, now)).isPresent();
    assertThat(store.find(unused, later)).isEmpty();

    store.add(new OAuthClient(api.newUsername(), "New", List.of(), null), later, now);

    assertThat(store.find(unused, now)).isEmpty();
    assertThat(store.find(client.id, later)).isPresent();
  }
}
