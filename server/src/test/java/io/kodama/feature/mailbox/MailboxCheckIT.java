package io.kodama.feature.mailbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.kodama.LocalhostCertificate;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.local.ClusterComponent;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests "Test connection" against Dovecot with TLS and OAuth. */
@Requires(Program.DOVECOT)
class MailboxCheckIT {

  @TempDir private static Path folder;
  private static LocalhostCertificate certificate;
  private static HttpServer provider;
  private static Dovecot dovecot;
  private static Maildir mailbox;
  private static int tlsPort;

  private final ApiFixture api = ApiFixture.shared();

  @BeforeAll
  static void start() throws Exception {
    provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    // Like those of Microsoft, a token is long.
    serve(
        "/token",
        form ->
            form.contains("client_secret=right")
                ? "{'token_type':'Bearer','access_token':'valid%s'}".formatted("x".repeat(2_000))
                : "{'token_type':'Bearer','access_token':'other'}");
    serve(
        "/introspect",
        form ->
            "{'active':'%s','email':'%s'}"
                .formatted(form.contains("token=valid"), mailbox.address));
    provider.start();
    certificate = LocalhostCertificate.create(folder.resolve("imap.p12"));
    certificate.write(folder.resolve("cert.pem"), folder.resolve("key.pem"));
    Files.writeString(
        folder.resolve("oauth.conf"),
        """
        introspection_mode = post
        introspection_url = %s
        active_attribute = active
        active_value = true
        """
            .formatted(url("/introspect")));
    tlsPort = ClusterComponent.freePort();
    dovecot =
        new Dovecot(
            folder,
            """
        ssl = yes
        ssl_cert = <@FOLDER@/cert.pem
        ssl_key = <@FOLDER@/key.pem
        auth_mechanisms = plain xoauth2
        passdb {
          driver = oauth2
          mechanisms = xoauth2
          args = @FOLDER@/oauth.conf
        }
        service imap-login {
          inet_listener imaps {
            port = %d
          }
        }
        """
                .formatted(tlsPort));
    mailbox = dovecot.newMailbox();
  }

  private static void serve(String path, UnaryOperator<String> answer) {
    provider.createContext(
        path,
        exchange -> {
          try (exchange) {
            byte[] json =
                answer
                    .apply(new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                    .replace('\'', '"')
                    .getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, json.length);
            exchange.getResponseBody().write(json);
          }
        });
  }

  private static String url(String path) {
    return "http://127.0.0.1:" + provider.getAddress().getPort() + path;
  }

  @AfterAll
  static void stop() {
    dovecot.close();
    provider.stop(0);
  }

  /** Returns the last step, after changing the given keys to the values that follow them. */
  private String test(String... changes) {
    Map<String, String> values = dovecot.settings(mailbox);
    for (int i = 0; i < changes.length; i += 2) {
      values.put("mailbox." + changes[i], changes[i + 1]);
    }
    TestResponse response = api.admin().post("/admin/mailbox/test", Map.of("values", values));
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    JsonNode last = response.json().path("steps").valueStream().toList().getLast();
    return "%s %s: %s"
        .formatted(last.path("name").asText(), last.path("ok"), last.path("detail").asText());
  }

  @Test
  void shouldExplainFirstStepThatFails() {
    assertThat(test()).startsWith("inbox true").contains("IDLE");
    assertThat(test("port", String.valueOf(ClusterComponent.freePort())))
        .startsWith("connect false")
        .contains("refused");
    assertThat(test("security", "tls")).startsWith("tls false").contains("port 143 needs STARTTLS");
    assertThat(test("password", "wrong-secret"))
        .startsWith("credentials false")
        .contains("mailbox.password")
        .doesNotContain("wrong-secret");
  }

  @Test
  void shouldRequireTrustedCertificate() throws Exception {
    String[] tls = {"host", "localhost", "security", "tls", "port", String.valueOf(tlsPort)};
    String[] startTls = {"host", "localhost", "security", "starttls"};
    assertThat(List.of(test(tls), test(startTls)))
        .allMatch(step -> step.startsWith("tls false") && step.contains("outbound.ca-file"));

    SSLContext before = SSLContext.getDefault();
    SSLContext.setDefault(certificate.clientContext());
    try {
      assertThat(List.of(test(tls), test(startTls)))
          .allMatch(step -> step.startsWith("inbox true"));
    } finally {
      SSLContext.setDefault(before);
    }
  }

  @Test
  void shouldSignInWithOAuth() {
    assertThat(testOAuth("/token", "right")).startsWith("inbox true");
    assertThat(testOAuth("/token", "wrong"))
        .startsWith("credentials false")
        .contains("OAuth application");
    assertThat(testOAuth("/missing", "right"))
        .startsWith("credentials false")
        .contains("mailbox.oauth");
  }

  private String testOAuth(String path, String secret) {
    return test(
        "password",
        "",
        "oauth.token-url",
        url(path),
        "oauth.client-id",
        "app",
        "oauth.client-secret",
        secret);
  }
}
