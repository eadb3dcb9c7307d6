package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.config.TeamOverrides;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests single sign-on with valid and invalid responses from an identity provider. */
class SingleSignOnIT {

  private final ApiFixture api = ApiFixture.shared();
  private final FakeIdentityProvider provider = new FakeIdentityProvider();
  private final String subject = UUID.randomUUID().toString();
  private ValidatingApiClient server = serve(RegistrationPolicy.OPEN, List.of(), Map.of());

  private ValidatingApiClient serve(
      RegistrationPolicy registration, List<String> domains, Map<String, List<Long>> rooms) {
    TeamOverrides choices =
        new TeamOverrides(
            Optional.empty(),
            Optional.of(registration),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return api.serve(choices, provider.config("company", domains, rooms));
  }

  @AfterEach
  void closeProvider() {
    provider.close();
  }

  private TestResponse call(String path, Object body) {
    return server.call(null, "POST", path, body);
  }

  /** Runs the authorization code flow: redirects to the provider, signs in and returns. */
  private TestResponse authenticate(Consumer<JWTClaimsSet.Builder> claims) {
    TestResponse flow = call("/auth/providers/company", "");
    return completeCallback(flow.text("ticket"), provider.signIn(flow.text("url"), claims));
  }

  private TestResponse completeCallback(String ticket, Map<String, String> callback) {
    Map<String, String> back = new HashMap<>(callback);
    back.put("ticket", ticket);
    return call("/auth/providers/company/identity", back);
  }

  private void person(JWTClaimsSet.Builder claims) {
    claims.subject(subject).claim("preferred_username", "sakura@morino.example");
  }

  private String identity() {
    return authenticate(this::person).text("identity");
  }

  private TestResponse register(String identity, Map<String, String> more) {
    Map<String, String> account = new HashMap<>(more);
    account.put("identity", identity);
    account.putIfAbsent("username", api.newUsername());
    return call("/auth/identity/account", account);
  }

  private ApiUser person(TestResponse session) {
    assertThat(session.status()).as(session.body()).isBetween(200, 201);
    JsonNode user = session.json().get("user");
    return new ApiUser(
        server,
        UserId.parse(user.get("user_id").textValue()).orElseThrow(),
        user.get("username").textValue(),
        session.text("access_token"));
  }

  private TestResponse signIn(String identity) {
    return call("/auth/identity", Map.of("identity", identity));
  }

  @Test
  void shouldCreateAccountAndSignInToItAfterwards() {
    TestResponse first = authenticate(this::person);
    assertThat(first.json().get("known").booleanValue()).isFalse();
    assertThat(first.text("username")).isEqualTo("sakura");
    assertThat(signIn(first.text("identity")).status()).isEqualTo(404);

    ApiUser created = person(register(first.text("identity"), Map.of()));
    TestResponse again = authenticate(this::person);

    assertThat(again.json().get("known").booleanValue()).isTrue();
    assertThat(person(signIn(again.text("identity"))).userId()).isEqualTo(created.userId());
    assertThat(signIn(again.text("identity")).code()).as("good once").isEqualTo("identity_invalid");
    assertThat(register(identity(), Map.of()).code()).isEqualTo("identity_taken");
  }

  @Test
  void shouldNotCreateQrSignInCodeWithoutPasswordOrPasskey() {
    ApiUser user = person(register(identity(), Map.of()));

    assertThat(user.post("/auth/qr-code", Map.of("password", "")).code()).isEqualTo("not_allowed");
  }

  @Test
  void shouldSignInOnlyToExplicitlyLinkedAccount() {
    ApiUser ann = api.registerUser().withClient(server);
    Consumer<JWTClaimsSet.Builder> lookalike =
        claims ->
            claims
                .subject(subject)
                .claim("preferred_username", ann.username())
                .claim("email", ann.username() + "@morino.example")
                .claim("email_verified", true);
    assertThat(authenticate(lookalike).json().get("known").booleanValue()).isFalse();

    String identity = authenticate(lookalike).text("identity");
    assertThat(
            ann.post("/auth/identities", Map.of("identity", identity, "password", "a guess"))
                .code())
        .isEqualTo("wrong_password");
    Map<String, String> link = Map.of("identity", identity, "password", ApiFixture.PASSWORD);
    assertThat(ann.post("/auth/identities", link).status()).isEqualTo(204);
    assertThat(ann.post("/auth/identities", link).status()).isEqualTo(204);
    assertThat(api.registerUser().withClient(server).post("/auth/identities", link).code())
        .isEqualTo("identity_taken");

    assertThat(person(signIn(authenticate(lookalike).text("identity"))).userId())
        .isEqualTo(ann.userId());
    JsonNode kept = ann.get("/auth/identities").json().at("/identities/0");
    assertThat(kept.get("provider").textValue()).isEqualTo("Morino");
    assertThat(kept.get("label").textValue()).isEqualTo(ann.username() + "@morino.example");
    String path = "/auth/identities/" + kept.get("identity_id").textValue();
    assertThat(ann.delete(path).status()).isEqualTo(204);
    assertThat(signIn(authenticate(lookalike).text("identity")).status()).isEqualTo(404);
  }

  @Test
  void shouldNotRemoveLastSignInMethod() {
    ApiUser created = person(register(identity(), Map.of()));
    String id = created.get("/auth/identities").json().at("/identities/0/identity_id").textValue();

    assertThat(created.delete("/auth/identities/" + id).code()).isEqualTo("only_way_in");

    Map<String, String> first = Map.of("password", "", "new_password", ApiFixture.PASSWORD);
    assertThat(
            api.withTokenFrom(ApiFixture.CONFIGURED_KEY, created)
                .put("/auth/password", first)
                .code())
        .as("without a session of the user's own")
        .isEqualTo("wrong_password");
    assertThat(created.put("/auth/password", first).status()).isEqualTo(204);
    assertThat(created.put("/auth/password", first).code()).as("once").isEqualTo("wrong_password");
    assertThat(api.createUser().put("/auth/password", first).code())
        .as("a provisioned user without a password")
        .isEqualTo("wrong_password");
    assertThat(created.delete("/auth/identities/" + id).status()).isEqualTo(204);
  }

  @Test
  void shouldApplySameRegistrationRulesAsForPasswords() {
    server = serve(RegistrationPolicy.INVITE, List.of(), Map.of());
    RoomId room = api.createGroup(api.admin());
    String code =
        api.admin().post("/invites", Map.of("room_ids", List.of(room.toString()))).text("code");
    assertThat(register(identity(), Map.of()).code()).isEqualTo("registration_closed");
    assertThat(register(identity(), Map.of("invite", "x")).code()).isEqualTo("invite_invalid");

    ApiUser created = person(register(identity(), Map.of("invite", code)));

    assertThat(created.get("/rooms").fieldValues("rooms", "room_id"))
        .containsExactly(room.toString());
    api.admin().patch("/admin/users/" + created.id(), Map.of("deactivated", true));
    assertThat(signIn(identity()).code()).isEqualTo("deactivated");
  }

  /** Accepting any of these tokens would allow impersonation or replay. */
  @Test
  void shouldRejectInvalidIdTokens() {
    Instant now = Instant.now();
    Map<String, Consumer<JWTClaimsSet.Builder>> wrong =
        Map.of(
            "of another sign-in", claims -> claims.claim("nonce", "another"),
            "for another server", claims -> claims.audience("shop"),
            "of another provider", claims -> claims.issuer("https://login.example.com"),
            "expired", claims -> claims.expirationTime(Date.from(now.minusSeconds(600))),
            "of the future", claims -> claims.issueTime(Date.from(now.plusSeconds(600))),
            "of nobody", claims -> claims.subject(null));

    wrong.forEach(
        (what, claims) ->
            assertThat(authenticate(claims).code()).as(what).isEqualTo("identity_invalid"));
    Consumer<JWTClaimsSet.Builder> clockOfTheProviderIsBehind =
        claims -> claims.expirationTime(Date.from(now.minus(Duration.ofSeconds(60))));
    assertThat(authenticate(clockOfTheProviderIsBehind).status()).isEqualTo(200);
  }

  @Test
  void shouldRejectFlowStartedInAnotherBrowser() {
    TestResponse flow = call("/auth/providers/company", "");
    TestResponse otherFlow = call("/auth/providers/company", "");
    Map<String, String> callback = provider.signIn(flow.text("url"), this::person);
    Map<String, String> withOthersState = new HashMap<>(callback);
    withOthersState.putAll(
        Map.of("state", provider.signIn(otherFlow.text("url"), this::person).get("state")));
    Map<String, String> fromElsewhere = new HashMap<>(callback);
    fromElsewhere.put("issuer", "https://login.example.com");

    assertThat(completeCallback(otherFlow.text("ticket"), callback).code())
        .isEqualTo("identity_invalid");
    // The state is correct but the code belongs to another flow, which only PKCE detects.
    assertThat(completeCallback(otherFlow.text("ticket"), withOthersState).code())
        .isEqualTo("identity_invalid");
    assertThat(completeCallback("nonsense", callback).code()).isEqualTo("identity_invalid");
    assertThat(completeCallback(flow.text("ticket"), fromElsewhere).code())
        .isEqualTo("identity_invalid");
    assertThat(completeCallback(flow.text("ticket"), callback).code())
        .as("once")
        .isEqualTo("identity_invalid");
    assertThat(authenticate(this::person).status()).isEqualTo(200);
  }

  @Test
  void shouldAcceptRotatedProviderKeyImmediately() {
    assertThat(authenticate(this::person).status()).isEqualTo(200);
    provider.rotateKey();
    assertThat(authenticate(this::person).status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "text", "false", "none", "elsewhere"})
  void shouldRequireVerifiedEmailWhenDomainsAreRestricted(String verified) {
    server = serve(RegistrationPolicy.OPEN, List.of("morino.example"), Map.of());
    TestResponse reply =
        authenticate(
            claims -> {
              String domain = verified.equals("elsewhere") ? "example.com" : "morino.example";
              claims.subject(subject).claim("email", "sakura@" + domain);
              switch (verified) {
                case "true", "elsewhere" -> claims.claim("email_verified", true);
                case "text" -> claims.claim("email_verified", "true");
                case "false" -> claims.claim("email_verified", false);
                default -> {}
              }
            });

    boolean belongs = verified.equals("true") || verified.equals("text");
    assertThat(reply.status()).isEqualTo(belongs ? 200 : 403);
    assertThat(belongs || reply.code().equals("identity_refused")).isTrue();
  }

  @Test
  void shouldSyncRoomMembershipsWithGroups() {
    ApiUser owner = api.createUser();
    RoomId sales = api.createGroup(owner);
    RoomId garden = api.createGroup(owner);
    server =
        serve(
            RegistrationPolicy.OPEN,
            List.of(),
            Map.of("sales", List.of(sales.value()), "garden", List.of(garden.value())));
    ApiUser created = person(register(identityWithGroups("sales", "admins"), Map.of()));
    assertThat(created.get("/rooms").fieldValues("rooms", "room_id"))
        .containsExactly(sales.toString());
    api.revocations.refresh();
    assertThat(created.get("/stats").status()).isEqualTo(200);

    // The groups do not fit into the token, so they are unknown and nothing changes.
    Map<String, Object> elsewhere = Map.of("groups", "src1");
    String tooMany =
        authenticate(claims -> claims.subject(subject).claim("_claim_names", elsewhere))
            .text("identity");
    person(signIn(tooMany));
    assertThat(created.get("/rooms").fieldValues("rooms", "room_id"))
        .containsExactly(sales.toString());

    person(signIn(identityWithGroups("garden")));

    assertThat(created.get("/rooms").fieldValues("rooms", "room_id"))
        .containsExactly(garden.toString());
    api.revocations.refresh();
    assertThat(created.get("/stats").status()).isEqualTo(403);
    created.post("/rooms/" + garden + "/leave");
    person(signIn(identityWithGroups("garden")));
    assertThat(created.get("/rooms").fieldValues("rooms", "room_id"))
        .as("a user who left is not added again")
        .isEmpty();
  }

  @Test
  void shouldEndMappedMembershipOfAnyRoleUnlessItIsDirect() {
    ApiUser owner = api.createUser();
    RoomId owned = api.createGroup(owner);
    RoomId kept = api.createGroup(owner);
    server =
        serve(
            RegistrationPolicy.OPEN,
            List.of(),
            Map.of("sales", List.of(owned.value(), kept.value())));
    ApiUser user = person(register(identityWithGroups("sales"), Map.of()));
    owner.put("/rooms/" + owned + "/members/" + user.id(), Map.of("role", "owner"));
    owner.put("/rooms/" + kept + "/direct-members/" + user.id(), "");
    assertThat(owner.get("/rooms/" + owned + "/members").json().findValuesAsText("type"))
        .containsExactlyInAnyOrder("direct", "sso");

    person(signIn(identityWithGroups()));

    assertThat(user.get("/rooms").fieldValues("rooms", "room_id")).containsExactly(kept.toString());
    assertThat(owner.get("/rooms/" + owned).text("role")).isEqualTo("owner");
  }

  @Test
  void shouldRevokeGrantsOfUnlinkedIdentity() {
    RoomId room = api.createGroup(api.createUser());
    server = serve(RegistrationPolicy.OPEN, List.of(), Map.of("sales", List.of(room.value())));
    addPendingLink(api.registerUser().withClient(server), Map.of("subject", subject));
    ApiUser user = person(signIn(identityWithGroups("sales", "admins", api.newUsername())));
    assertThat(user.get("/rooms/" + room).status()).isEqualTo(200);
    assertThat(user.get("/users/me/groups").json().get("groups")).isNotEmpty();

    String id = user.get("/auth/identities").json().at("/identities/0/identity_id").textValue();
    assertThat(user.delete("/auth/identities/" + id).status()).isEqualTo(204);

    await().until(() -> user.get("/rooms/" + room).status() == 404);
    assertThat(user.get("/users/me/groups").json().get("groups")).isEmpty();
    assertThat(api.users.find(user.userId()).orElseThrow().admin()).isFalse();
  }

  private String identityWithGroups(String... groups) {
    return authenticate(claims -> claims.subject(subject).claim("groups", List.of(groups)))
        .text("identity");
  }

  @Test
  void shouldReturn503WhenProviderIsUnavailable() {
    provider.close();
    TestResponse reply = call("/auth/providers/company", "");
    assertThat(reply.status()).isEqualTo(503);
    assertThat(reply.headers().firstValue("Retry-After")).isPresent();
    assertThat(call("/auth/providers/nobody", "").status()).isEqualTo(404);
    assertThat(server.call(null, "GET", "/auth/providers").fieldValues("providers", "name"))
        .containsExactly("Morino");
  }

  private TestResponse addPendingLink(ApiUser user, Map<String, String> who) {
    Map<String, String> body = new HashMap<>(who);
    body.put("provider_id", "company");
    return api.admin().withClient(server).post("/admin/users/" + user.id() + "/identities", body);
  }

  private Consumer<JWTClaimsSet.Builder> withEmail(String email, boolean verified) {
    return claims ->
        claims.subject(subject).claim("email", email).claim("email_verified", verified);
  }

  @Test
  void shouldLinkAccountPreparedForEmailAddress() {
    ApiUser ann = api.registerUser().withClient(server);
    ApiUser bob = api.registerUser().withClient(server);
    String address = ann.username() + "@morino.example";

    TestResponse expected = addPendingLink(ann, Map.of("email", address.toUpperCase(Locale.ROOT)));

    assertThat(expected.json().at("/identities/0/expected").booleanValue()).isTrue();
    assertThat(addPendingLink(ann, Map.of("email", address)).status()).as("again").isEqualTo(201);
    assertThat(addPendingLink(bob, Map.of("email", address)).code()).isEqualTo("identity_taken");
    assertThat(authenticate(withEmail(address, false)).json().get("known").booleanValue())
        .as("an address that the provider has not verified")
        .isFalse();
    TestResponse confirmed = authenticate(withEmail(address, true));
    assertThat(person(signIn(confirmed.text("identity"))).userId()).isEqualTo(ann.userId());
    assertThat(person(signIn(identity())).userId())
        .as("later sign-ins match by subject")
        .isEqualTo(ann.userId());
    Consumer<JWTClaimsSet.Builder> heir =
        claims -> {
          withEmail(address, true).accept(claims);
          claims.subject(UUID.randomUUID().toString());
        };
    TestResponse other = authenticate(heir);
    assertThat(other.json().get("known").booleanValue()).as("the address, again").isFalse();
    JsonNode all = api.admin().get("/admin/users/" + ann.id() + "/identities").json();
    assertThat(all.get("identities")).hasSize(1);
    assertThat(all.at("/identities/0").has("expected")).isFalse();
  }

  @Test
  void shouldLinkAccountPreparedForSubjectUntilUnlinked() {
    ApiUser ann = api.registerUser().withClient(server);
    addPendingLink(ann, Map.of("subject", subject));
    ApiUser in = person(signIn(identity()));
    assertThat(in.userId()).isEqualTo(ann.userId());

    String path = "/admin/users/" + ann.id() + "/identities";
    String id = api.admin().get(path).json().at("/identities/0/identity_id").textValue();
    assertThat(api.admin().delete(path + "/" + id).status()).isEqualTo(204);

    assertThat(signIn(identity()).status()).isEqualTo(404);
    String second =
        addPendingLink(ann, Map.of("subject", subject))
            .json()
            .at("/identities/0/identity_id")
            .textValue();
    assertThat(api.admin().delete(path + "/" + second).status()).isEqualTo(204);
    assertThat(authenticate(this::person).json().get("known").booleanValue()).isFalse();
  }

  @Test
  void shouldRejectInvalidPendingLink() {
    ApiUser ann = api.createUser();

    for (Map<String, String> wrong :
        List.of(
            Map.<String, String>of(),
            Map.of("email", "x"),
            Map.of("subject", " "),
            Map.of("subject", "x", "email", "x@y.example"),
            Map.of("subject", "x".repeat(256)))) {
      assertThat(addPendingLink(ann, wrong).status()).as(wrong.toString()).isEqualTo(422);
    }
  }

  /** Okta's ID token: an address and groups, but no {@code email_verified}. */
  private void oktaUser(JWTClaimsSet.Builder claims) {
    claims.subject(subject).claim("email", "sakura@morino.example").claim("groups", List.of("x"));
  }

  private static Map<String, Object> userInfo(String sub, String email, boolean verified) {
    return Map.of("sub", sub, "email", email, "email_verified", verified);
  }

  @Test
  void shouldCheckEmailVerificationWithUserInfo() {
    server = serve(RegistrationPolicy.OPEN, List.of("morino.example"), Map.of());

    provider.userInfo(200, userInfo(subject, "Sakura@morino.example", true));
    assertThat(authenticate(this::oktaUser).status()).isEqualTo(200);
    assertThat(authenticate(claims -> oktaUser(claims.claim("email_verified", false))).code())
        .as("the ID token takes precedence")
        .isEqualTo("identity_refused");

    for (Map<String, Object> unproven :
        List.of(
            userInfo(subject, "sakura@morino.example", false),
            userInfo(subject, "sakura@elsewhere.example", true),
            userInfo("another subject", "sakura@morino.example", true))) {
      provider.userInfo(200, unproven);
      assertThat(authenticate(this::oktaUser).code())
          .as("%s", unproven)
          .isEqualTo("identity_refused");
    }
  }

  @Test
  void shouldFailOnUserInfoOutageOnlyWhenClaimsAreNeeded() {
    provider.userInfo(503, Map.of());

    assertThat(authenticate(this::oktaUser).status()).isEqualTo(200);
    assertThat(authenticate(this::person).status()).as("groups are unknown").isEqualTo(503);
    server = serve(RegistrationPolicy.OPEN, List.of("morino.example"), Map.of());
    assertThat(authenticate(this::oktaUser).status()).isEqualTo(503);
  }

  @Test
  void shouldAcceptHs256OnlyWithTheClientSecret() {
    provider.signWithHmac(FakeIdentityProvider.SECRET, "HS256");
    assertThat(authenticate(this::person).status()).isEqualTo(200);

    for (String wrongKey : List.of(FakeIdentityProvider.SECRET + "x", provider.publicKey())) {
      provider.signWithHmac(wrongKey, "HS256");
      assertThat(authenticate(this::person).code()).isEqualTo("identity_invalid");
    }
  }

  @Test
  void shouldRejectHs256ThatProviderDoesNotAdvertise() {
    provider.signWithHmac(FakeIdentityProvider.SECRET, "ES256");

    assertThat(authenticate(this::person).code()).isEqualTo("identity_invalid");
  }

  @Test
  void shouldRejectHs256WithShortSecret() {
    provider.useSecret("short");
    // HMAC pads a key with zeros, so this signature matches the short secret.
    provider.signWithHmac("short" + "\0".repeat(27), "HS256");
    server = serve(RegistrationPolicy.OPEN, List.of(), Map.of());

    assertThat(authenticate(this::person).code()).isEqualTo("identity_invalid");
  }
}
