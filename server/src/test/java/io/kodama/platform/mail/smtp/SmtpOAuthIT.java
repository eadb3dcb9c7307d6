package io.kodama.platform.mail.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.LocalhostCertificate;
import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.mail.MailTransport.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests SMTP authentication with XOAUTH2 and the client credentials grant. */
class SmtpOAuthIT {

  private static final Email EMAIL = new Email("ann@office.example", "Morino", "Hello", "Hello");

  @TempDir private static Path folder;
  private static LocalhostCertificate certificate;

  private final Map<String, String> replies =
      new ConcurrentHashMap<>(
          Map.of(
              "EHLO", "250-stub\r\n250-STARTTLS\r\n250 AUTH LOGIN XOAUTH2",
              "AUTH", "235 2.7.0 Authentication successful"));
  private final List<String> tokenRequests = new CopyOnWriteArrayList<>();
  private volatile int status = 200;
  private volatile String body =
      "{\"token_type\":\"Bearer\",\"expires_in\":3600,\"access_token\":\"token-#\"}";
  private Instant now = Instant.EPOCH;
  private HttpServer tokenEndpoint;
  private MailServerStub smtp;
  private SmtpMailTransport transport;

  @BeforeAll
  static void makeCertificate() throws Exception {
    certificate = LocalhostCertificate.create(folder.resolve("mail.p12"));
  }

  @BeforeEach
  void start() throws Exception {
    tokenEndpoint =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    tokenEndpoint.createContext("/token", this::issueToken);
    tokenEndpoint.start();
    smtp = new MailServerStub(certificate, replies);
    URI url = URI.create("http://127.0.0.1:" + tokenEndpoint.getAddress().getPort() + "/token");
    MailConfig config =
        new MailConfig(
            "localhost",
            smtp.port(),
            MailConfig.Security.STARTTLS,
            "chat@kodama.example",
            "",
            "chat@kodama.example",
            "chat.kodama.example",
            Optional.of(
                new MailConfig.OAuth(url, "app", "s3~cr+t", "https://mail.example/.default")),
            MailConfig.MissedMessages.NONE,
            Duration.ZERO);
    transport =
        new SmtpMailTransport(
            config,
            Map.of("mail.smtp.ssl.socketFactory", certificate.clientContext().getSocketFactory()),
            () -> now);
  }

  @AfterEach
  void stop() throws IOException {
    tokenEndpoint.stop(0);
    smtp.close();
  }

  private void issueToken(HttpExchange exchange) throws IOException {
    try (exchange) {
      String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      tokenRequests.add(URLDecoder.decode(form, UTF_8));
      byte[] json = body.replace("#", String.valueOf(tokenRequests.size())).getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
      exchange.sendResponseHeaders(status, json.length);
      exchange.getResponseBody().write(json);
    }
  }

  private static String credentials(String token) {
    return "user=chat@kodama.example\1auth=Bearer " + token + "\1\1";
  }

  private String postponed() {
    Outcome outcome = transport.send(EMAIL);
    assertThat(outcome).isInstanceOf(Outcome.RetryLater.class);
    return ((Outcome.RetryLater) outcome).reason();
  }

  @Test
  void shouldReuseATokenUntilShortlyBeforeItExpires() {
    for (int second : new int[] {0, 3000, 3300}) {
      now = Instant.ofEpochSecond(second);
      assertThat(transport.send(EMAIL)).isEqualTo(new Outcome.Accepted());
    }

    assertThat(smtp.commands).startsWith("EHLO", "STARTTLS", "*EHLO", "*AUTH", "*MAIL");
    assertThat(smtp.credentials)
        .containsExactly(credentials("token-1"), credentials("token-1"), credentials("token-2"));
    assertThat(tokenRequests.getFirst().split("&", -1))
        .containsExactlyInAnyOrder(
            "grant_type=client_credentials",
            "client_id=app",
            "client_secret=s3~cr+t",
            "scope=https://mail.example/.default");
  }

  @Test
  void shouldReplaceARejectedTokenWithoutFloodingTheEndpoint() {
    replies.put("AUTH", "535 5.7.3 Authentication unsuccessful");
    assertThat(postponed()).contains("chat@kodama.example", "5.7.3").doesNotContain("token-1");
    postponed();
    assertThat(tokenRequests).hasSize(1);

    replies.put("AUTH", "235 accepted");
    now = now.plusSeconds(15);

    assertThat(transport.send(EMAIL)).isEqualTo(new Outcome.Accepted());
    assertThat(smtp.credentials).last().isEqualTo(credentials("token-2"));
  }

  @Test
  void shouldReportTokenEndpointErrorAndRecover() {
    String working = body;
    status = 401;
    body =
        """
        {"error":"invalid_client","error_codes":[7000222],
         "error_description":"AADSTS7000222: The client secret for app 'a' is expired.\\r\\nTrace ID: 1"}
        """;

    assertThat(postponed())
        .contains("mail.oauth", "invalid_client", "AADSTS7000222")
        .doesNotContain("s3~cr+t", "\n");
    postponed();
    assertThat(tokenRequests).hasSize(1);
    assertThat(smtp.commands).isEmpty();

    status = 200;
    body = working;
    now = now.plusSeconds(15);
    assertThat(transport.send(EMAIL)).isEqualTo(new Outcome.Accepted());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"<html>", "null", "{}", "{\"token_type\":\"Bearer\",\"access_token\":\"\"}"})
  void shouldKeepTheEmailWhenTheResponseHasNoToken(String response) {
    body = response;

    assertThat(postponed()).contains("mail.oauth.token-url");
  }

  @Test
  void shouldNeverSendTheTokenAsAPassword() {
    replies.put("EHLO", "250-stub\r\n250-STARTTLS\r\n250 AUTH LOGIN PLAIN");

    assertThat(postponed()).contains("authentication");
    assertThat(smtp.commands).doesNotContain("*AUTH", "*MAIL");
  }
}
