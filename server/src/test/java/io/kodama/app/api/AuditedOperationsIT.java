package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.SharedRows;
import io.kodama.core.audit.AuditAction;
import io.kodama.core.audit.AuditScope;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.Secrets;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Actor;
import io.kodama.docs.ServerConstants;
import io.kodama.feature.mcp.TestOAuthClient;
import io.kodama.feature.scim.ScimClient;
import io.kodama.feature.signin.TestEnrollment;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.platform.config.TeamOverrides;
import io.kodama.platform.db.Sql;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/**
 * Calls every audited endpoint and Slack method, and checks that each writes an entry. The writer
 * itself asserts that an entry's action is declared.
 */
class AuditedOperationsIT {

  private static final Set<String> TESTED_ELSEWHERE = SharedRows.AUDITED_ELSEWHERE.map().keySet();

  private static final Map<String, String> PASSWORD = Map.of("password", ApiFixture.PASSWORD);

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser admin = api.admin();
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();
  private final RoomId roomId = api.createGroup(ann, ben);
  private final String room = "/rooms/" + roomId;

  @Test
  void shouldWriteAnEntryForEveryAuditedOperation() throws IOException {
    long start =
        api.database
            .query(Sql.parse("SELECT max(number) FROM audit_log"))
            .single(row -> row.getLong(1));

    useSessions();
    useTwoFactor();
    changeOwnAccount();
    usePasskeys();
    useSingleSignOn();
    useAssistants();
    manageUsers();
    manageGroups();
    manageIntegrations();
    manageData();
    moderate();
    manageMembers();
    manageRooms();
    useScim();
    useSlack();

    Set<String> missing = new TreeSet<>();
    api.auditDeclarations()
        .forEach(
            (operation, declaration) -> {
              if (!declaration.actions().isEmpty() && !TESTED_ELSEWHERE.contains(operation)) {
                missing.add(operation);
              }
            });
    api.database
        .query(
            Sql.parse(
                "SELECT DISTINCT operation FROM audit_log WHERE number > :start AND operation IS NOT NULL"))
        .set("start", start)
        .all(row -> row.getString(1))
        .forEach(missing::remove);
    assertThat(missing)
        .as("audited operations that wrote no entry; call a new one in this test")
        .isEmpty();
  }

  @Test
  void shouldFilterTheLogByEveryAction() {
    assertThat(ServerConstants.ofType(AuditAction.class))
        .as("actions that are missing from Feature.auditActions")
        .filteredOn(action -> api.admin().get("/admin/audit?action=" + action.id()).status() != 200)
        .isEmpty();
  }

  @Test
  void shouldRejectWritingEndpointWithoutDeclaration() {
    Routes routes =
        () -> List.of(Endpoint.unauthenticated("PUT", "/note", _ -> ApiResponse.noContent()));

    assertThatThrownBy(routes::auditDeclarations).hasMessageStartingWith("PUT /note must declare");
  }

  @Test
  void shouldFailOnUndeclaredAction() {
    AuditScope scope = new AuditScope("PUT /note", Exemption.PERSONAL, () -> Actor.OPERATOR);

    assertThatThrownBy(() -> scope.call(() -> api.createGroup(ann)))
        .hasMessageContaining("does not declare ROOM_CREATED");
  }

  private TestResponse post(String path, Object body) {
    return api.client.call(null, "POST", path, body);
  }

  private TestResponse login(ApiUser user) {
    return post(
        "/auth/login", Map.of("username", user.username(), "password", ApiFixture.PASSWORD));
  }

  private static Map<String, String> refreshToken(TestResponse session) {
    return Map.of("refresh_token", session.text("refresh_token"));
  }

  private String newSession(ApiUser user) {
    login(user);
    return user.get("/auth/sign-ins").fieldValues("sign_ins", "sign_in_id").getFirst();
  }

  private void useSessions() {
    post("/auth/register", Map.of("username", api.newUsername(), "password", ApiFixture.PASSWORD));
    ApiUser user = api.registerUser();
    String account = "/admin/users/" + user.id();
    user.post("/auth/logout", refreshToken(login(user)));
    Map<String, String> reused = refreshToken(login(user));
    post("/auth/refresh", refreshToken(post("/auth/refresh", reused)));
    post("/auth/refresh", reused);
    Map<String, String> code = Map.of("code", user.post("/auth/qr-code", PASSWORD).text("code"));
    post("/auth/qr-code/sign-in", code);
    post("/auth/qr-code/account", code);
    user.delete("/auth/sign-ins/" + newSession(user));
    admin.delete(account + "/sign-ins/" + newSession(user));
    admin.delete(account + "/credentials/" + newSession(user));
    user.delete("/auth/sign-ins");
    user.put(
        "/auth/password",
        Map.of("password", ApiFixture.PASSWORD, "new_password", "staple in the rain"));
    admin.delete(account + "/sign-ins");
    admin.post(
        "/admin/user-actions",
        Map.of("action", "deactivate", "user_ids", List.of(api.createUser().id())));
    post(
        "/auth/reset",
        Map.of(
            "code", admin.post(account + "/reset").text("code"), "password", ApiFixture.PASSWORD));
  }

  private void changeOwnAccount() {
    ApiUser user = api.registerUser();
    user.patch("/users/me", Map.of("username", api.newUsername()));
    user.put(
        "/users/me/email",
        Map.of("email", user.username() + "@example.org", "password", ApiFixture.PASSWORD));
    api.database
        .query(Sql.parse("UPDATE email_changes SET code_hash = :hash WHERE user_id = :id"))
        .set("hash", Secrets.hash("code").value())
        .set("id", user.userId())
        .update();
    user.post("/users/me/email/verify", Map.of("code", "code"));
    user.put("/users/me/email", Map.of("email", "", "password", ApiFixture.PASSWORD));
  }

  private ApiUser userWithTwoFactor() {
    ApiUser user = api.registerUser();
    TestResponse setup = user.post("/auth/two-factor", PASSWORD);
    String code = new AuthenticatorApp(setup.text("secret")).code(ApiFixture.now(), 1);
    TestResponse enabled =
        user.put("/auth/two-factor", Map.of("ticket", setup.text("ticket"), "code", code));
    post(
        "/auth/two-factor/sign-in",
        Map.of(
            "ticket",
            login(user).text("ticket"),
            "code",
            enabled.json().at("/recovery_codes/0").asText()));
    return user;
  }

  private void enrollAtSignIn() {
    ApiUser withApp = api.registerUser();
    ApiUser withPasskey = api.registerUser();
    var strict =
        api.serveWith(options -> options.config.put("sign-in.require-two-factor", "everyone"));
    TestEnrollment.withApp(strict, TestEnrollment.login(strict, withApp.username()));
    TestEnrollment.withPasskey(
        strict, TestEnrollment.login(strict, withPasskey.username()), new FakeAuthenticator());
  }

  private void useTwoFactor() {
    enrollAtSignIn();
    userWithTwoFactor().post("/auth/two-factor/end", PASSWORD);
    admin.delete("/admin/users/" + userWithTwoFactor().id() + "/two-factor");
  }

  private Map<String, String> answer(TestResponse challenge, BinaryOperator<String> authenticator) {
    return Map.of(
        "ticket",
        challenge.text("ticket"),
        "credential",
        authenticator.apply(challenge.text("options"), api.client.base().toString()));
  }

  private void usePasskeys() {
    ApiUser user = api.registerUser();
    FakeAuthenticator key = new FakeAuthenticator();
    user.post(
        "/auth/passkeys", answer(user.post("/auth/passkeys/new", PASSWORD), key::createCredential));
    post("/auth/passkeys/sign-in", answer(post("/auth/passkeys/options", ""), key::signAssertion));
    user.delete(
        "/auth/passkeys/"
            + user.get("/auth/passkeys").fieldValues("passkeys", "passkey_id").getFirst());
    TestResponse challenge =
        post("/auth/passkeys/account/new", Map.of("username", api.newUsername()));
    TestResponse created = post("/auth/passkeys/account", answer(challenge, key::createCredential));
    String passkeys = "/admin/users/" + created.json().at("/user/user_id").asText() + "/passkeys";
    admin.delete(
        passkeys + "/" + admin.get(passkeys).fieldValues("passkeys", "passkey_id").getFirst());
  }

  private void useSingleSignOn() {
    try (FakeIdentityProvider provider = new FakeIdentityProvider()) {
      ValidatingApiClient server =
          api.serve(TeamOverrides.NONE, provider.config("company", List.of(), Map.of()));
      ApiUser user = api.registerUser().withClient(server);
      String email = user.username() + "@audit.example";
      Function<String, String> identity =
          address -> {
            TestResponse flow = server.call(null, "POST", "/auth/providers/company", "");
            Map<String, String> callback =
                new HashMap<>(
                    provider.signIn(
                        flow.text("url"),
                        claims ->
                            claims
                                .subject(address)
                                .claim("email", address)
                                .claim("email_verified", true)));
            callback.put("ticket", flow.text("ticket"));
            return server
                .call(null, "POST", "/auth/providers/company/identity", callback)
                .text("identity");
          };
      String links = "/admin/users/" + user.id() + "/identities";
      Supplier<String> link =
          () ->
              admin
                  .withClient(server)
                  .get(links)
                  .fieldValues("identities", "identity_id")
                  .getFirst();
      user.post(
          "/auth/identities",
          Map.of("identity", identity.apply(email), "password", ApiFixture.PASSWORD));
      user.delete("/auth/identities/" + link.get());
      admin.withClient(server).post(links, Map.of("provider_id", "company", "email", email));
      server.call(null, "POST", "/auth/identity", Map.of("identity", identity.apply(email)));
      admin.delete(links + "/" + link.get());
      server.call(
          null,
          "POST",
          "/auth/identity/account",
          Map.of("identity", identity.apply("new." + email), "username", api.newUsername()));
    }
  }

  private void useAssistants() {
    ann.delete(
        "/auth/assistants/"
            + ann.post("/auth/assistants", Map.of("name", "Desk")).text("assistant_id"));
    TestOAuthClient client = new TestOAuthClient(api.client.base(), "none");
    client.revoke(client.connect(ann, "read").text("refresh_token"));
    TestResponse reused = client.connect(ann, "read");
    client.refresh(client.refresh(reused));
    client.refresh(reused);
  }

  private void manageUsers() {
    admin.post("/admin/users", Map.of("users", List.of(Map.of("username", api.newUsername()))));
    ApiUser user = api.withTokenFrom(admin.token(), api.createUser());
    api.updateUser(user, "display_name", "Renamed");
    admin.post("/admin/admins", Map.of("usernames", List.of(user.username())));
    admin.delete("/admin/users/" + user.id());
    admin.patch("/admin/settings", Map.of("name", "Audited"));
    admin.patch("/admin/config", Map.of("values", Map.of("mail.missed-delay", "20m")));
  }

  private void manageGroups() {
    String group =
        "/admin/groups/"
            + admin
                .post("/admin/groups", Map.of("handle", api.newUsername(), "name", "Sales"))
                .text("group_id");
    admin.patch(group, Map.of("room_ids", List.of(roomId.toString())));
    admin.put(group + "/members/" + ben.id(), "");
    ann.delete(room + "/direct-members/" + ben.id());
    ann.put(room + "/direct-members/" + ben.id(), "");
    admin.delete(group + "/members/" + ben.id());
    admin.delete(group);
  }

  private void manageIntegrations() {
    String bot = "/admin/bots/" + api.createBot("read").id();
    admin.patch(bot, Map.of("rights", List.of("write")));
    admin.post(bot + "/token");
    admin.delete(bot);
    TestResponse incoming = ann.post(room + "/webhooks", Map.of("name", "Builds"));
    post(incoming.text("url").replaceFirst(".*(?=/webhooks/)", ""), Map.of("text", "passed"));
    ann.delete(room + "/webhooks/" + incoming.text("webhook_id"));
    String outgoing =
        room
            + "/outgoing-webhooks/"
            + ann.post(room + "/outgoing-webhooks", Map.of("url", "https://archive.example/chat"))
                .text("listener_id");
    ann.post(outgoing + "/confirm");
    ann.delete(outgoing);
  }

  private void manageData() throws IOException {
    ann.get(room + "/export");
    ann.get("/users/me/archive");
    admin.get("/admin/users/" + ann.id() + "/archive");
    admin.get("/admin/users/" + ann.id() + "/deliveries");
    api.client.exchange("GET", admin.post("/admin/exports").text("url"), null, Map.of());
    admin.post("/admin/imports", new byte[] {1});
    String hold =
        "/admin/holds/"
            + admin
                .post("/admin/holds", Map.of("reason", "Litigation", "room_id", roomId.toString()))
                .text("hold_id");
    admin.get(hold + "/archive");
    admin.delete(hold);
    admin.put(room + "/retention", Map.of("retention_days", 30));
    admin.delete(room + "/retention");
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(8, 8, BufferedImage.TYPE_INT_ARGB), "png", png);
    ann.put("/emoji/audited", png.toByteArray());
    admin.delete("/emoji/audited");
  }

  private void moderate() {
    RoomId id = api.createGroup(ann, ben);
    String path = "/rooms/" + id;
    ApiFixture.sendMessages(ben, id, 2);
    ann.delete(path + "/messages/1");
    String report =
        "/admin/reports/"
            + ann.post(path + "/messages/2/report", Map.of("reason", "spam")).text("report_id");
    admin.delete(report + "/message");
    admin.patch(report, Map.of("state", "closed"));
    ann.put(path + "/bans/" + ben.id(), Map.of());
    ann.delete(path + "/bans/" + ben.id());
    ann.put("/blocks/" + ben.id(), "");
    ann.delete("/blocks/" + ben.id());
  }

  private void manageMembers() {
    ann.delete(room + "/members/" + ben.id());
    ann.put(room + "/members/" + ben.id(), Map.of("role", "admin"));
    ben.post(room + "/leave");
    ben.post("/rooms/" + api.createChannel(api.newUsername(), ann) + "/join");
    TestResponse invite = ann.post("/invites", Map.of("room_ids", List.of(roomId.toString())));
    ben.post("/invites/" + invite.text("code") + "/accept");
    ann.post("/invites/emails", Map.of("emails", List.of(api.newUsername() + "@audit.example")));
    ann.get("/invites")
        .fieldValues("invites", "invite_id")
        .forEach(id -> ann.delete("/invites/" + id));
  }

  private void manageRooms() {
    String channel = api.createChannel(api.newUsername(), ann).toString();
    admin.delete(
        "/admin/api-keys/"
            + admin.post("/admin/api-keys", Map.of("name", api.newUsername())).text("key_id"));
    admin.put("/admin/default-channels", Map.of("room_ids", List.of(channel)));
    ann.patch("/rooms/" + channel, Map.of("make_private", true));
    ann.patch(room, Map.of("name", "Renamed"));
    admin.patch("/admin" + room, Map.of("archived", true));
    admin.delete("/admin" + room);
    ann.delete(
        "/rooms/"
            + ann.post("/rooms", Map.of("room_type", "group", "name", "New")).text("room_id"));
    admin.post(
        "/admin/rooms",
        Map.of(
            "rooms",
            List.of(Map.of("room_type", "group", "name", "New", "member_ids", List.of(ann.id())))));
  }

  private void useScim() {
    ScimClient scim = new ScimClient(api.client.base(), ApiFixture.CONFIGURED_KEY);
    Map.of("/Users", "userName", "/Groups", "displayName")
        .forEach(
            (path, field) -> {
              Supplier<String> renamed =
                  () -> "{\"%s\":\"%s\"}".formatted(field, api.newUsername());
              String one = path + "/" + scim.create(path, renamed.get());
              scim.send("PUT", one, renamed.get());
              scim.patch(one, "{\"op\":\"replace\",\"value\":%s}".formatted(renamed.get()));
              scim.send("DELETE", one, "");
            });
  }

  private void useSlack() {
    SlackBot bot = new SlackBot(api.createBot("read", "write", "rooms", "users"));
    String channel =
        bot.ok("conversations.create", "name", api.newUsername(), "is_private", true)
            .at("/channel/id")
            .asText();
    String users = SlackIds.user(ann.userId()) + "," + SlackIds.user(ben.userId());
    bot.ok("conversations.rename", "channel", channel, "name", api.newUsername());
    bot.ok("conversations.setPurpose", "channel", channel, "purpose", "one");
    bot.ok("conversations.setTopic", "channel", channel, "topic", "two");
    bot.ok("conversations.archive", "channel", channel);
    bot.ok("conversations.unarchive", "channel", channel);
    bot.ok("conversations.invite", "channel", channel, "users", users);
    bot.ok("conversations.kick", "channel", channel, "user", SlackIds.user(ben.userId()));
    bot.ok("conversations.leave", "channel", channel);
    bot.ok("conversations.open", "users", users);
    bot.ok(
        "conversations.join",
        "channel",
        SlackIds.channel(api.createChannel(api.newUsername(), ann), RoomType.CHANNEL));
    bot.ok("apps.connections.open");
    runShortcut(bot.user());
    admin.delete("/admin/bots/" + bot.user().id());
  }

  private void runShortcut(ApiUser bot) {
    Object shortcut = Map.of("type", "message", "callback_id", "file", "name", "File");
    admin.patch(
        "/admin/bots/" + bot.id(), Map.of("features", Map.of("shortcuts", List.of(shortcut))));
    RoomId closed = api.createGroup(ann);
    ApiFixture.sendMessages(ann, closed, 1);
    ann.post(
        "/bots/" + bot.id() + "/shortcuts",
        Map.of("callback_id", "file", "room_id", closed.toString(), "seq", 1));
  }
}
