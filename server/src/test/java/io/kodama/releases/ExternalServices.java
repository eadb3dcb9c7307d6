package io.kodama.releases;

import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.platform.outbound.StandardWebhook;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The systems that a recorded server connects to, all on loopback: an identity provider, an SMTP
 * server and a webhook receiver. Their ports change with every run, so an archive stores
 * placeholders instead of their addresses.
 */
public final class ExternalServices implements AutoCloseable {

  static final String PUBLIC_URL = "https://chat.example.com";

  /** The receiver responds to this path with 503. */
  static final String FAILING = "/failing";

  static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final String PROVIDER = "http://provider.invalid";
  private static final String RECEIVER = "http://receiver.invalid";
  private static final Pattern INVITATION = Pattern.compile("/invite/([\\w-]+)");

  private final FakeIdentityProvider provider = new FakeIdentityProvider();
  private final OpenIdProviderConfig client = provider.config("company", List.of(), Map.of());
  private final GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtp"));
  private final HttpServer receiver;
  private final List<Request> received = new CopyOnWriteArrayList<>();

  private record Request(String path, Headers headers, String body) {}

  public ExternalServices() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext("/", this::receive);
    receiver.start();
    mail.start();
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      received.add(new Request(path, exchange.getRequestHeaders(), body));
      exchange.sendResponseHeaders(path.equals(FAILING) ? 503 : 204, -1);
    }
  }

  /** Returns the server's settings. Push notifications are only logged, and late. */
  public Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>();
    settings.put("http.public-url", PUBLIC_URL);
    settings.put("limits.logins-burst", "1000");
    settings.put("push.log", "true");
    settings.put("push.wait", "5m");
    settings.put("push.private-networks", "127.0.0.1");
    settings.put("openid.company.issuer", client.issuer());
    settings.put("openid.company.client-id", client.clientId());
    settings.put("openid.company.client-secret", client.clientSecret());
    settings.put("mail.host", "127.0.0.1");
    settings.put("mail.port", Integer.toString(mail.getSmtp().getPort()));
    settings.put("mail.security", "none");
    settings.put("mail.from", "chat@example.com");
    return settings;
  }

  /** Replaces the addresses of this run with placeholders. */
  String toPlaceholders(String text) {
    return text.replaceAll(Pattern.quote(client.issuer()) + "\\b", PROVIDER)
        .replaceAll(Pattern.quote(receiver("")) + "\\b", RECEIVER);
  }

  /** Replaces placeholders with the addresses of this run. */
  public String fromPlaceholders(String text) {
    return text.replace(PROVIDER, client.issuer()).replace(RECEIVER, receiver(""));
  }

  String receiver(String path) {
    return "http://127.0.0.1:" + receiver.getAddress().getPort() + path;
  }

  /** Signs in at the identity provider and returns the identity ticket that the server issues. */
  String identity(PlainApiClient calls, String subject) {
    PlainApiClient.Response start = calls.call("POST", "/auth/providers/company", null, null);
    Map<String, String> callback =
        new HashMap<>(provider.signIn(start.text("url"), claims -> claims.subject(subject)));
    callback.put("ticket", start.text("ticket"));
    return calls.call("POST", "/auth/providers/company/identity", null, callback).text("identity");
  }

  /** Waits for a request that contains the text and is signed with the secret. */
  void awaitSigned(String path, String secret, String text) {
    await("a signed request to " + path + " with " + text)
        .atMost(TIMEOUT)
        .until(
            () ->
                received.stream()
                    .filter(request -> request.path().equals(path))
                    .filter(request -> isSigned(request, secret))
                    .anyMatch(request -> request.body().contains(text)));
  }

  private static boolean isSigned(Request request, String secret) {
    return StandardWebhook.signature(
            StandardWebhook.key(secret),
            String.valueOf(request.headers().getFirst("webhook-id")),
            String.valueOf(request.headers().getFirst("webhook-timestamp")),
            request.body().getBytes(StandardCharsets.UTF_8))
        .equals(request.headers().getFirst("webhook-signature"));
  }

  /** Waits for the first email, an invitation, and returns its code. */
  String awaitInvitation() throws Exception {
    await("an email").atMost(TIMEOUT).until(() -> mail.getReceivedMessages().length > 0);
    Part part = mail.getReceivedMessages()[0];
    while (part.getContent() instanceof Multipart parts) {
      part = parts.getBodyPart(0);
    }
    Matcher link = INVITATION.matcher(part.getContent().toString());
    if (!link.find()) {
      throw new AssertionError("no invitation in " + part.getContent());
    }
    return link.group(1);
  }

  /** Stops the SMTP server, so that further email stays in the queue. */
  void stopMail() {
    mail.stop();
  }

  @Override
  public void close() {
    mail.stop();
    receiver.stop(0);
    provider.close();
  }
}
