package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests single sign-on against a real Keycloak, acting as a browser. Keycloak takes minutes to
 * start, so this runs only with {@code -Dlong}.
 */
@Tag("long")
class KeycloakIT {

  private static final Path UNPACKED = Path.of("target", "keycloak");
  private static final String SECRET = "between the two of us";
  private static final Pattern SESSION_CODE =
      Pattern.compile("name=\"session_code\" value=\"([^\"]+)\"");
  private static final Pattern FORM = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");

  /** The sign-in policy ends the password sessions that other tests would share. */
  private final ApiFixture api = new ApiFixture();

  private final HttpClient browser = HttpClient.newHttpClient();
  private final Map<String, String> cookies = new HashMap<>();

  @Test
  void shouldSignInEnforceSingleSignOnAndLogOut() throws Exception {
    int port = freePort();
    String issuer = "http://127.0.0.1:" + port + "/realms/staff";
    RoomId garden = api.createGroup(api.createUser());
    ValidatingApiClient server = api.client;
    configure(
        api.admin().token(),
        Map.of(
            "openid.company.name",
            "Morino",
            "openid.company.issuer",
            issuer,
            "openid.company.client-id",
            "kodama",
            "openid.company.client-secret",
            SECRET,
            "openid.company.domains",
            "morino.example",
            "openid.company.groups-claim",
            "groups",
            "openid.company.rooms",
            "garden=" + garden));
    Process keycloak = start(port, server.base());
    try {
      Awaitility.await()
          .atMost(Duration.ofMinutes(8))
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> server.call(null, "POST", "/auth/providers/company", "").status() == 200);
      assertThat(testProvider(Map.of()))
          .contains("\"ok\":true")
          .doesNotContain("\"ok\":false", "Warning");
      assertThat(testProvider(Map.of("openid.company.client-secret", "wrong")))
          .contains("\"ok\":false");
      TestResponse who = authenticate();

      assertThat(who.text("username")).isEqualTo("sakura");
      assertThat(who.text("display_name")).isEqualTo("さくら 森野");
      Map<String, String> account =
          Map.of("identity", who.text("identity"), "username", api.newUsername());
      TestResponse session = server.call(null, "POST", "/auth/identity/account", account);
      assertThat(session.status()).isEqualTo(201);
      assertThat(
              server
                  .call(session.text("access_token"), "GET", "/rooms")
                  .fieldValues("rooms", "room_id"))
          .containsExactly(garden.toString());

      String token = session.text("access_token");
      api.admin()
          .patch(
              "/admin/users/" + session.json().at("/user/user_id").asText(), Map.of("admin", true));
      checkSingleSignOnOnly(token);
      checkBackChannelLogout(issuer, token);
    } finally {
      keycloak
          .descendants()
          .forEach(ProcessHandle::destroy); // the start script waits for its child process
      keycloak.destroy(); // on its first run, the script replaces itself with the server
      keycloak.waitFor();
    }
  }

  private void configure(String token, Map<String, String> values) {
    TestResponse response =
        api.client.call(token, "PATCH", "/admin/config", Map.of("values", values));
    assertThat(response.status()).as(response.body()).isEqualTo(200);
  }

  private String testProvider(Map<String, String> values) {
    return api.admin()
        .post("/admin/sso/test", Map.of("provider", "company", "values", values))
        .body();
  }

  private int statusWith(String token) {
    return api.client.call(token, "GET", "/users/me").status();
  }

  private void checkSingleSignOnOnly(String ssoAdmin) {
    Map<String, String> login =
        Map.of("username", api.registerUser().username(), "password", ApiFixture.PASSWORD);
    Map<String, String> refresh =
        Map.of(
            "refresh_token",
            api.client.call(null, "POST", "/auth/login", login).text("refresh_token"));
    Map<String, String> policy = Map.of("sign-in.sso-only", "true");
    assertThat(api.admin().patch("/admin/config", Map.of("values", policy)).status())
        .as("its author has a password session")
        .isEqualTo(422);

    configure(ssoAdmin, policy);

    assertThat(api.client.call(null, "POST", "/auth/refresh", refresh).status()).isEqualTo(401);
    assertThat(api.client.call(null, "POST", "/auth/login", login).status()).isEqualTo(401);
    assertThat(statusWith(ssoAdmin)).isEqualTo(200);
  }

  /** Signs in with a second browser, and signs that one out at Keycloak. */
  private void checkBackChannelLogout(String issuer, String firstBrowser)
      throws IOException, InterruptedException {
    String token =
        api.client
            .call(
                null, "POST", "/auth/identity", Map.of("identity", authenticate().text("identity")))
            .text("access_token");
    assertThat(statusWith(token)).isEqualTo(200);

    HttpResponse<String> page =
        browse(HttpRequest.newBuilder(URI.create(issuer + "/protocol/openid-connect/logout")));
    submit(page, "session_code=" + find(SESSION_CODE, page));

    assertThat(statusWith(token)).as("Keycloak sends the logout before it responds").isEqualTo(401);
    assertThat(statusWith(firstBrowser)).isEqualTo(200);
  }

  private TestResponse authenticate() throws IOException, InterruptedException {
    TestResponse flow = api.client.call(null, "POST", "/auth/providers/company", "");
    Map<String, String> callback = signIn(URI.create(flow.text("url")));
    callback.put("ticket", flow.text("ticket"));
    callback.put("issuer", Objects.requireNonNull(callback.remove("iss")));
    return api.client.call(null, "POST", "/auth/providers/company/identity", callback);
  }

  /** The cookies are Secure. Browsers also send them to localhost, but Java does not. */
  private HttpResponse<String> browse(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        browser.send(
            request.header("Cookie", String.join("; ", cookies.values())).build(),
            BodyHandlers.ofString());
    response
        .headers()
        .allValues("Set-Cookie")
        .forEach(
            cookie -> cookies.put(cookie.replaceFirst("=.*", ""), cookie.replaceFirst(";.*", "")));
    return response;
  }

  private HttpResponse<String> submit(HttpResponse<String> page, String form)
      throws IOException, InterruptedException {
    return browse(
        HttpRequest.newBuilder(page.uri().resolve(find(FORM, page).replace("&amp;", "&")))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(form)));
  }

  private static String find(Pattern pattern, HttpResponse<String> page) {
    Matcher match = pattern.matcher(page.body());
    assertThat(match.find()).as(page.body()).isTrue();
    return match.group(1);
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** Submits Keycloak's login form and returns the parameters of the redirect. */
  private Map<String, String> signIn(URI url) throws IOException, InterruptedException {
    cookies.clear();
    HttpResponse<String> sent =
        submit(
            browse(HttpRequest.newBuilder(url)),
            "username=sakura&password=" + URLEncoder.encode(SECRET, StandardCharsets.UTF_8));
    URI back = URI.create(sent.headers().firstValue("Location").orElseThrow());
    assertThat(back.getPath()).isEqualTo("/sign-in/company");
    return Stream.of(back.getQuery().split("&"))
        .map(pair -> pair.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  private static Process start(int port, URI server) throws IOException {
    Path home;
    try (Stream<Path> folders = Files.list(UNPACKED)) {
      home = folders.filter(Files::isDirectory).findFirst().orElseThrow();
    }
    Path imported = Files.createDirectories(home.resolve("data").resolve("import"));
    Files.write(
        imported.resolve("staff.json"), new ObjectMapper().writeValueAsBytes(realm(server)));
    return new ProcessBuilder(
            "bash",
            home.resolve("bin").resolve("kc.sh").toString(),
            "start-dev",
            "--http-host=127.0.0.1",
            "--http-port=" + port,
            "--db=dev-mem",
            "--import-realm")
        .redirectErrorStream(true)
        .redirectOutput(UNPACKED.resolve("keycloak.log").toFile())
        .start();
  }

  private static Map<String, Object> realm(URI server) {
    Map<String, Object> mapper =
        Map.of(
            "name",
            "groups",
            "protocol",
            "openid-connect",
            "protocolMapper",
            "oidc-group-membership-mapper",
            "config",
            Map.of("claim.name", "groups", "full.path", "false", "id.token.claim", "true"));
    Map<String, Object> client =
        Map.of(
            "clientId",
            "kodama",
            "secret",
            SECRET,
            "redirectUris",
            List.of(server + "/sign-in/company"),
            "attributes",
            Map.of(
                "backchannel.logout.url",
                server + "/openid/company/backchannel-logout",
                "backchannel.logout.session.required",
                "true"),
            "protocolMappers",
            List.of(mapper));
    Map<String, Object> person =
        Map.of(
            "username",
            "sakura",
            "enabled",
            true,
            "email",
            "sakura@morino.example",
            "emailVerified",
            true,
            "firstName",
            "さくら",
            "lastName",
            "森野",
            "groups",
            List.of("garden"),
            "credentials",
            List.of(Map.of("type", "password", "value", SECRET)));
    return Map.of(
        "realm",
        "staff",
        "enabled",
        true,
        "sslRequired",
        "none",
        "groups",
        List.of(Map.of("name", "garden")),
        "clients",
        List.of(client),
        "users",
        List.of(person));
  }
}
