package io.kodama.feature.ldap;

import static io.kodama.feature.ldap.LdapServerFixture.LOCAL_PASSWORD;
import static io.kodama.feature.ldap.TestDirectory.BASE;
import static io.kodama.feature.ldap.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.TestServers;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.cli.Main;
import io.kodama.client.raw.RawConnection;
import io.kodama.feature.ldap.SyncReport.State;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests sign-in and the admin routes of a whole server against OpenLDAP. */
@Tag("system")
@Requires(Program.SLAPD)
class LdapSignInIT {
  @TempDir private static Path folder;
  @TempDir private static Path data;
  @AutoClose private static Slapd ldap;
  @AutoClose private static LdapServerFixture kodama;

  @BeforeAll
  static void start() throws Exception {
    ldap = new Slapd(folder);
    ldap.addGroup("Staff", ldap.addUser("resident"));
    kodama =
        new LdapServerFixture(
            data,
            ldap.settings(
                "ldap.users.link-by",
                "username",
                "team.registration",
                "open",
                "http.trusted-proxies",
                "127.0.0.1"));
    kodama.sync();
  }

  @Test
  void shouldCreateAccountAtFirstSignInAndFollowRenames() throws Exception {
    String dn = ldap.addUser("sakura", "displayName: 佐藤 さくら", "mail: sato@example.test");
    ApiUser sakura = kodama.signIn("SAKURA");
    assertThat(sakura.get("/users/me").text("display_name")).isEqualTo("佐藤 さくら");
    assertThat(kodama.signIn("sato@example.test").id()).isEqualTo(sakura.id());

    ldap.admin.modifyDN(dn, "uid=さくら", true);
    assertThat(kodama.signIn("さくら"))
        .returns(sakura.id(), ApiUser::id)
        .returns("さくら", ApiUser::username);
    assertThat(kodama.login("sakura", PASSWORD).status()).isEqualTo(401);
  }

  @Test
  void shouldApplyStoredSettingsUnlessTheyLockOutTheirAuthor() throws Exception {
    ldap.addUser("author");
    ApiUser author = kodama.signIn("author");
    Map<String, ?> narrow = Map.of("values", Map.of("ldap.users.filter", "(uid=resident)"));
    kodama.root.patch("/admin/users/" + author.id(), Map.of("admin", true));
    try {
      assertThat(kodama.root.post("/admin/ldap/test", narrow).body()).contains("Users found: 1.");
      assertThat(kodama.signIn("author").patch("/admin/config", narrow).body())
          .contains("lock you out");
      assertThat(kodama.root.patch("/admin/config", narrow).status()).isEqualTo(200);
      assertThat(kodama.login("author", PASSWORD).status()).isEqualTo(401);
    } finally {
      kodama.root.patch("/admin/config", Map.of("values", Map.of("ldap.users.filter", "")));
      kodama.root.patch("/admin/users/" + author.id(), Map.of("admin", false));
    }
  }

  @Test
  void shouldCreateOneAccountForConcurrentFirstSignInAndSync() throws Exception {
    ldap.addUser("racer");
    CompletableFuture<SyncReport> sync = CompletableFuture.supplyAsync(kodama::sync);
    kodama.signIn("racer");
    assertThat(sync.join().state()).isEqualTo(State.DONE);
    assertThat(kodama.root.get("/admin/users?query=racer").fieldValues("users", "username"))
        .containsExactly("racer");
  }

  @Test
  void shouldRejectBadPasswordsAndTreatLoginsAsText() throws Exception {
    ldap.addUser("target");
    for (String password : List.of("", " ", "wrong", "x".repeat(5000))) {
      assertThat(kodama.login("target", password).code()).isEqualTo("wrong_credentials");
    }
    for (String login :
        List.of(
            "", "*", "targ*", "target)(uid=*", "\\74arget", "tar\nget", "é@é", "x".repeat(5000))) {
      assertThat(kodama.login(login, PASSWORD).code()).as(login).isEqualTo("wrong_credentials");
    }
    ldap.addUser("o'neil (*)");
    assertThat(kodama.signIn("o'neil (*)").id()).isEqualTo(kodama.signIn("oneil").id());
  }

  @Test
  void shouldShareRateLimitBetweenSpellingsOfLogin() throws Exception {
    ldap.addUser("limited");
    assertThat(
            IntStream.range(1, 200)
                .map(i -> kodama.login("limited" + " ".repeat(i), "wrong").status())
                .filter(status -> status != 401)
                .findFirst())
        .hasValue(429);
    assertThat(kodama.login("resident", PASSWORD).status()).isEqualTo(200);
  }

  @Test
  void shouldNotCreateAccountWhileSsoIsRequired() throws Exception {
    ldap.addUser("outsider");
    Map<String, @Nullable String> policy =
        new HashMap<>(
            Map.of(
                "sign-in.sso-only",
                "true",
                "sign-in.emergency-admins",
                kodama.root.id(),
                "openid.company.issuer",
                "https://localhost",
                "openid.company.client-id",
                "kodama"));
    assertThat(kodama.root.patch("/admin/config", Map.of("values", policy)).status())
        .isEqualTo(200);
    try {
      assertThat(kodama.login("resident", PASSWORD).text("policy")).isEqualTo("sso_only");
      assertThat(kodama.login("outsider", PASSWORD).text("policy")).isEqualTo("sso_only");
      assertThat(kodama.root.get("/admin/users?query=outsider").json().get("users")).isEmpty();
    } finally {
      policy.replaceAll((_, _) -> null);
      kodama.root.patch("/admin/config", Map.of("values", policy));
      // Waits for a running pass, which could revoke a session of the next test.
      TestJobs.run(TestServers.jobs(kodama.server).find("sign-in-policy").orElseThrow());
    }
  }

  @Test
  void shouldSignInByQrCodeWithDirectoryPassword() throws Exception {
    ldap.addUser("mobile");
    ApiUser user = kodama.signIn("mobile");
    assertThat(user.post("/auth/qr-code", Map.of("password", "")).code())
        .isEqualTo("wrong_password");

    var code =
        Map.of("code", user.post("/auth/qr-code", Map.of("password", PASSWORD)).text("code"));

    assertThat(kodama.client.call(null, "POST", "/auth/qr-code/sign-in", code).status())
        .isEqualTo(200);
  }

  @Test
  void shouldReauthenticateInDirectoryAndRequireSecondFactor() throws Exception {
    ldap.addUser("careful");
    ApiUser user = kodama.signIn("careful");
    for (String wrong : List.of("", "wrong")) {
      assertThat(user.post("/auth/two-factor", Map.of("password", wrong)).code())
          .isEqualTo("wrong_password");
    }
    TestResponse setup = user.post("/auth/two-factor", Map.of("password", PASSWORD));
    TestResponse enabled =
        user.put(
            "/auth/two-factor",
            Map.of(
                "ticket",
                setup.text("ticket"),
                "code",
                new AuthenticatorApp(setup.text("secret")).code(Instant.now(), 0)));

    TestResponse challenge = kodama.login("careful", PASSWORD);
    assertThat(challenge.code()).isEqualTo("second_step_required");
    var proof =
        Map.of(
            "ticket",
            challenge.text("ticket"),
            "code",
            enabled.json().at("/recovery_codes/0").asText());
    assertThat(kodama.client.call(null, "POST", "/auth/two-factor/sign-in", proof).status())
        .isEqualTo(200);
  }

  @Test
  void shouldEndLocalPasswordWhenAccountIsLinked() throws Exception {
    ApiUser local =
        kodama.user(
            kodama.client.call(
                null,
                "POST",
                "/auth/register",
                Map.of("username", "veteran", "password", LOCAL_PASSWORD)));
    ldap.addUser("veteran");
    ldap.addUser("root");
    kodama.sync();

    await().until(() -> local.get("/users/me").status() == 401);
    ApiUser linked = kodama.signIn("veteran");
    assertThat(linked.id()).isEqualTo(local.id());
    assertThat(
            linked
                .put("/auth/password", Map.of("password", PASSWORD, "new_password", LOCAL_PASSWORD))
                .code())
        .isEqualTo("managed");
    String code = kodama.root.post("/admin/users/" + linked.id() + "/reset").text("code");
    assertThat(
            kodama
                .client
                .call(null, "POST", "/auth/reset", Map.of("code", code, "password", LOCAL_PASSWORD))
                .code())
        .isEqualTo("managed");
    assertThat(kodama.login("veteran", LOCAL_PASSWORD).status()).isEqualTo(401);
    assertThat(kodama.login("root", PASSWORD).status()).isEqualTo(401);
    assertThat(kodama.login(" root", PASSWORD).status()).isEqualTo(401);
  }

  @Test
  void shouldDisconnectDisabledUserAndAdmitThemWhenEnabled() throws Exception {
    String dn = ldap.addUser("leaver");
    ApiUser leaver = kodama.signIn("leaver");
    try (RawConnection socket = RawConnection.open(kodama.client.base())) {
      socket.hello(leaver.token(), "laptop");
      ldap.set(dn, "pwdAccountLockedTime", "000001010000Z");
      assertThat(kodama.login("leaver", PASSWORD).status()).isEqualTo(401);
      assertThat(kodama.sync(Map.of("dry_run", true), "last_dry_run").changes())
          .contains("Deactivate user leaver");
      assertThat(kodama.sync().changes()).contains("Deactivate user leaver");
      assertThat(socket.awaitClose(ApiFixture.TIMEOUT)).isEqualTo(4401);
    }
    ldap.set(dn, "pwdAccountLockedTime");
    assertThat(kodama.signIn("leaver").get("/users/me").status()).isEqualTo(200);
    assertThat(leaver.get("/users/me").status()).isEqualTo(401);
  }

  @Test
  void shouldAdmitLastAdministratorDuringOutage() throws Exception {
    ldap.addUser("chief");
    kodama.root.patch("/admin/users/" + kodama.signIn("chief").id(), Map.of("admin", true));
    ApiUser chief = kodama.signIn("chief");
    ldap.close();
    try {
      assertThat(kodama.sync().state()).isEqualTo(State.FAILED);
      assertThat(kodama.login("root", LOCAL_PASSWORD).status()).isEqualTo(200);
      assertThat(kodama.login("chief", PASSWORD).status()).isEqualTo(503);

      assertThat(chief.patch("/admin/users/" + kodama.root.id(), Map.of("admin", false)).status())
          .isEqualTo(200);
      assertThat(kodama.login("chief", "wrong").status()).isEqualTo(401);
      assertThat(kodama.signIn("chief").post("/admin/ldap/test").json().get("ok").asBoolean())
          .isFalse();
      assertThat(kodama.login("resident", PASSWORD).status()).isEqualTo(503);
    } finally {
      ldap.start();
      chief.patch("/admin/users/" + kodama.root.id(), Map.of("admin", true));
    }
  }

  @Test
  void shouldExportAndErasePersonalData() throws Exception {
    ldap.addUser("erased");
    assertThat(kodama.sync().changes()).contains("Create user erased");
    ApiUser user = kodama.signIn("erased");
    assertThat(kodama.root.get("/admin/users/" + user.id() + "/archive").body())
        .contains("ldap.json");
    assertThat(kodama.root.delete("/admin/users/" + user.id()).status()).isEqualTo(204);
    assertThat(kodama.root.get("/admin/ldap").body())
        .contains("last_sync")
        .doesNotContain("erased");
    assertThat(kodama.signIn("erased").id()).isNotEqualTo(user.id());
  }

  @Test
  void shouldTestAndSyncFromCommandLine() throws Exception {
    ldap.addUser("scripted");
    assertThat(command(0, "test")).contains("Groups found: 1");
    assertThat(command(1, "test", "--ldap.bind-dn=cn=unknown," + BASE)).contains("FAILED  bind");
    assertThat(command(1, "test", "--ldap.url=")).contains("not configured");
    assertThat(command(0, "sync", "--dry-run")).contains("Create user scripted");
    assertThat(command(0, "sync")).contains("Create user scripted");
    assertThat(command(1, "sync", "--ldap.groups.enabled=false"))
        .contains("would delete 1 of 1 groups");
    assertThat(command(0, "sync", "--ldap.groups.enabled=false", "--force")).contains("1 deleted");
  }

  private static String command(int expectedStatus, String... words) throws IOException {
    Path file =
        Files.write(
            folder.resolve("kodama.yaml"),
            ldap.settings().entrySet().stream()
                .map(setting -> "%s: '%s'".formatted(setting.getKey(), setting.getValue()))
                .toList());
    List<String> all = new ArrayList<>(List.of("ldap", "--config=" + file, "--data=" + data));
    all.addAll(1, List.of(words));
    StringWriter output = new StringWriter();
    int status =
        Main.commandLine()
            .setOut(new PrintWriter(output))
            .setErr(new PrintWriter(output))
            .execute(all.toArray(String[]::new));
    assertThat(status).as(output.toString()).isEqualTo(expectedStatus);
    return output.toString();
  }
}
