package io.kodama.releases;

import io.kodama.feature.signin.passkey.SecurityKey;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.releases.Calls.Answer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The part of a {@link Scene} with sign-in methods, invitations, former users and settings. */
record AccountScene(Scene scene, Counterparts counterparts) {

  static final String PASSWORD = "correct horse battery";
  static final String SUBJECT = "subject-of-hana";
  static final String EXPECTED_SUBJECT = "subject-of-ken";

  private static final Map<String, String> PROOF = Map.of("password", PASSWORD);

  void play() throws Exception {
    twoFactor();
    passkey();
    identities();
    invitations();
    formerUsers();
    settings();
  }

  /**
   * Registers a user who is not listed in the archive's users, because a password alone cannot sign
   * this user in.
   */
  private Answer register(String username, Map<String, String> more) {
    Map<String, String> body = new HashMap<>(more);
    body.putAll(Map.of("username", username, "password", PASSWORD));
    return scene.calls().call("POST", "/auth/register", null, body);
  }

  private static String id(Answer session) {
    return session.granted().at("/user/user_id").textValue();
  }

  private void twoFactor() {
    String token = register("careful", Map.of()).text("access_token");
    Answer setup = scene.calls().call("POST", "/auth/second-step", token, PROOF);
    String code = new AuthenticatorApp(setup.text("secret")).code(Instant.now(), 0);
    Map<String, ?> body = Map.of("ticket", setup.text("ticket"), "code", code);
    Answer enabled = scene.calls().call("PUT", "/auth/second-step", token, body);
    scene.keep("totp secret", setup.text("secret"));
    scene.keep("recovery code", enabled.granted().at("/recovery_codes/0").textValue());
  }

  private void passkey() {
    SecurityKey key = new SecurityKey();
    Answer asked = scene.call("sakura", "POST", "/auth/passkeys/new", PROOF);
    String credential = key.make(asked.text("options"), Counterparts.PUBLIC_URL);
    Map<String, ?> body = Map.of("ticket", asked.text("ticket"), "credential", credential);
    scene.call("sakura", "POST", "/auth/passkeys", body);
    scene.keep("passkey", key.save());
    scene.view("sakura", "/auth/passkeys", "/auth/second-step");
  }

  private void identities() {
    String identity = counterparts.identity(scene.calls(), SUBJECT);
    String password = scene.person("hana").password();
    scene.call(
        "hana", "POST", "/auth/identities", Map.of("identity", identity, "password", password));
    String expected = "/users/" + scene.id("ken") + "/identities";
    scene.admin("POST", expected, Map.of("provider_id", "company", "subject", EXPECTED_SUBJECT));
    scene.view("hana", "/auth/identities");
    scene.view("sakura", "/admin" + expected);
  }

  private void invitations() throws Exception {
    Map<String, ?> toRoom = Map.of("uses", 3, "room_ids", List.of(scene.kept("room")));
    String code = scene.call("sakura", "POST", "/invites", toRoom).text("code");
    register("invited", Map.of("invite", code)).granted();
    scene.keep("invitation", code);
    scene.keep(
        "member's invitation", scene.call("hana", "POST", "/invites", Map.of()).text("code"));
    Answer revoked = scene.call("sakura", "POST", "/invites", Map.of());
    scene.call("sakura", "DELETE", "/invites/" + revoked.text("invite_id"), null);
    scene.keep("revoked invitation", revoked.text("code"));

    String forgetful = "/users/" + id(register("forgetful", Map.of()));
    scene.keep("reset code", scene.admin("POST", forgetful + "/reset", null).text("code"));

    scene.call("sakura", "POST", "/invites/letters", Map.of("emails", List.of("sent@example.com")));
    scene.keep("emailed invitation", counterparts.awaitInvitation());
    counterparts.stopMail();
    scene.call(
        "sakura", "POST", "/invites/letters", Map.of("emails", List.of("queued@example.com")));
    scene.view("sakura", "/invites", "/invites/" + code);
  }

  private void formerUsers() {
    scene.admin("PATCH", "/users/" + scene.id("hana"), Map.of("email", "hana@example.com"));
    Answer deactivated = register("deactivated", Map.of());
    scene.admin("PATCH", "/users/" + id(deactivated), Map.of("deactivated", true));
    scene.keep("deactivated user's refresh token", deactivated.text("refresh_token"));

    Answer former = register("former", Map.of());
    String room = "/rooms/" + scene.kept("room");
    scene.call("sakura", "PUT", room + "/members/" + id(former), Map.of("role", "member"));
    Map<String, ?> farewell = Map.of("client_id", new UUID(0, 1), "content", "Goodbye");
    scene.calls().call("POST", room + "/messages", former.text("access_token"), farewell).granted();
    scene.admin("POST", "/holds", Map.of("user_id", id(former), "reason", "Case 3"));
    scene.admin("DELETE", "/users/" + id(former), null);
    scene.view("ken", "/users/" + id(former));
  }

  private void settings() {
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
