package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.model.RoomId;
import io.kodama.platform.config.TeamOverrides;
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
  private static final Pattern FORM = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");

  private final ApiFixture api = ApiFixture.shared();
  private final HttpClient browser = HttpClient.newHttpClient();

  @Test
  void shouldSignInThroughKeycloak() throws Exception {
    int port = freePort();
    String issuer = "http://127.0.0.1:" + port + "/realms/staff";
    RoomId garden = api.createGroup(api.createUser());
    ValidatingApiClient server =
        api.serve(
            TeamOverrides.NONE,
            new OpenIdProviderConfig(
                "company",
                "Morino",
                issuer,
                "kodama",
                SECRET,
                List.of("openid", "profile", "email"),
                List.of("morino.example"),
                "groups",
                Map.of("garden", List.of(garden.value())),
                "",
                List.of("*"),
                "email"));
    Process keycloak = start(port, server.base());
    try {
      Awaitility.await()
          .atMost(Duration.ofMinutes(8))
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> server.call(null, "POST", "/auth/providers/company", "").status() == 200);
      TestResponse way = server.call(null, "POST", "/auth/providers/company", "");

      Map<String, String> back = signIn(URI.create(way.text("url")));
      back.put("ticket", way.text("ticket"));
      back.put("issuer", Objects.requireNonNull(back.remove("iss")));
      TestResponse who = server.call(null, "POST", "/auth/providers/company/identity", back);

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
    } finally {
      keycloak
          .descendants()
          .forEach(ProcessHandle::destroy); // the start script waits for its child process
      keycloak.waitFor();
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** Submits Keycloak's login form and returns the parameters of the redirect. */
  private Map<String, String> signIn(URI url) throws IOException, InterruptedException {
    HttpResponse<String> page =
        browser.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString());
    Matcher form = FORM.matcher(page.body());
    assertThat(form.find()).as(page.body()).isTrue();
    // The cookies are Secure. Browsers also send them to localhost, but Java does not.
    String cookies =
        page.headers().allValues("Set-Cookie").stream()
            .map(cookie -> cookie.replaceFirst(";.*", ""))
            .collect(Collectors.joining("; "));
    HttpResponse<Void> sent =
        browser.send(
            HttpRequest.newBuilder(URI.create(form.group(1).replace("&amp;", "&")))
                .header("Cookie", cookies)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(
                    BodyPublishers.ofString(
                        "username=sakura&password="
                            + URLEncoder.encode(SECRET, StandardCharsets.UTF_8)))
                .build(),
            BodyHandlers.discarding());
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
