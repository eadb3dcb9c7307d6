package io.kodama.releases;

import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.releases.PlainApiClient.Response;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The part of a {@link ReleaseScenario} with sign-in methods, invitations, former users and
 * settings.
 */
record AccountScenario(ReleaseScenario scene, ExternalServices counterparts) {

  static final String PASSWORD = "correct horse battery";
  static final String SUBJECT = "subject-of-hana";
  static final String EXPECTED_SUBJECT = "subject-of-ken";

  private static final Map<String, String> PROOF = Map.of("password", PASSWORD);

  void run() {
    twoFactor();
    passkey();
    identities();
    invitations();
    formerUsers();
  }

  /**
   * Registers a user who is not listed in the archive's users, because a password alone cannot sign
   * this user in.
   */
  private Response register(String username, Map<String, String> extraFields) {
    Map<String, String> body = new HashMap<>(extraFields);
    body.putAll(Map.of("username", username, "password", PASSWORD));
    return scene.calls().call("POST", "/auth/register", null, body);
  }

  private static String id(Response session) {
    return session.requireSuccess().at("/user/user_id").textValue();
  }

  private void twoFactor() {
    String token = register("careful", Map.of()).text("access_token");
    Response setup = scene.calls().call("POST", "/auth/second-step", token, PROOF);
    String code = new AuthenticatorApp(setup.text("secret")).code(Instant.now(), 0);
    Map<String, ?> body = Map.of("ticket", setup.text("ticket"), "code", code);
    Response enabled = scene.calls().call("PUT", "/auth/second-step", token, body);
    scene.store("totp secret", setup.text("secret"));
    scene.store("recovery code", enabled.requireSuccess().at("/recovery_codes/0").textValue());
  }

  private void passkey() {
    FakeAuthenticator key = new FakeAuthenticator();
    Response asked = scene.call("sakura", "POST", "/auth/passkeys/new", PROOF);
    String credential = key.createCredential(asked.text("options"), ExternalServices.PUBLIC_URL);
    Map<String, ?> body = Map.of("ticket", asked.text("ticket"), "credential", credential);
    scene.call("sakura", "POST", "/auth/passkeys", body);
    scene.store("passkey", key.save());
    scene.view("sakura", "/auth/passkeys", "/auth/second-step");
  }

  private void identities() {
    String identity = counterparts.identity(scene.calls(), SUBJECT);
    String password = scene.user("hana").password();
    scene.call(
        "hana", "POST", "/auth/identities", Map.of("identity", identity, "password", password));
    String expected = "/users/" + scene.id("ken") + "/identities";
    scene.admin("POST", expected, Map.of("provider_id", "company", "subject", EXPECTED_SUBJECT));
    scene.view("hana", "/auth/identities");
    scene.view("sakura", "/admin" + expected);
  }

  private void invitations() {
    Map<String, ?> toRoom = Map.of("uses", 3, "room_ids", List.of(scene.stored("room")));
    String code = scene.call("sakura", "POST", "/invites", toRoom).text("code");
    String invited = id(register("invited", Map.of("invite", code)));
    scene.store("invitation", code);
    scene.store(
        "member's invitation", scene.call("hana", "POST", "/invites", Map.of()).text("code"));
    Response revoked = scene.call("sakura", "POST", "/invites", Map.of());
    scene.call("sakura", "DELETE", "/invites/" + revoked.text("invite_id"), null);
    scene.store("revoked invitation", revoked.text("code"));

    String forgetful = "/users/" + id(register("forgetful", Map.of()));
    scene.store("reset code", scene.admin("POST", forgetful + "/reset", null).text("code"));
    scene.admin("PATCH", "/users/" + invited, Map.of("email", "invited@example.com"));
    scene.calls().call("POST", "/auth/forgotten", null, Map.of("name", "invited")).requireSuccess();
    scene.store("emailed reset code", counterparts.awaitEmail(Pattern.compile("/reset/([\\w-]+)")));

    scene.call("sakura", "POST", "/invites/letters", Map.of("emails", List.of("sent@example.com")));
    scene.store("emailed invitation", counterparts.awaitInvitation());
    counterparts.stopMail();
    scene.call(
        "sakura", "POST", "/invites/letters", Map.of("emails", List.of("queued@example.com")));
    scene.view("sakura", "/invites", "/invites/" + code);
  }

  private void formerUsers() {
    scene.admin("PATCH", "/users/" + scene.id("hana"), Map.of("email", "hana@example.com"));
    Response deactivated = register("deactivated", Map.of());
    scene.admin("PATCH", "/users/" + id(deactivated), Map.of("deactivated", true));
    scene.store("deactivated user's refresh token", deactivated.text("refresh_token"));

    Response former = register("former", Map.of());
    String room = "/rooms/" + scene.stored("room");
    scene.call("sakura", "PUT", room + "/members/" + id(former), Map.of("role", "member"));
    Map<String, ?> farewell = Map.of("client_id", new UUID(0, 1), "content", "Goodbye");
    scene
        .calls()
        .call("POST", room + "/messages", former.text("access_token"), farewell)
        .requireSuccess();
    scene.admin("POST", "/holds", Map.of("user_id", id(former), "reason", "Case 3"));
    scene.admin("DELETE", "/users/" + id(former), null);
    scene.view("ken", "/users/" + id(former));
  }

  /** Call it after the last registration, because the email domains restrict registration. */
  void settings() {
    scene.admin(
        "PATCH",
        "/settings",
        Map.of(
            "name",
            "森の Team",
            "registration",
            "open",
            "invites",
            "members",
            "emoji",
            "members",
            "edit_window_s",
            86_400,
            "max_file_size",
            50_000_000,
            "file_quota_per_person",
            900_000_000,
            "retention_days",
            36_500,
            "room_retention",
            "owners",
            "email_domains",
            List.of("example.com")));
    scene.view(
        "sakura", "/admin/settings", "/admin/users", "/admin/rooms", "/admin/audit?limit=200");
  }
}
