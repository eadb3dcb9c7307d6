package io.kodama.platform.blob.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.local.S3Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A fake STS, container credentials endpoint and EC2 instance metadata service (IMDSv2) on a
 * loopback port. It issues the keys of the test store with a session token.
 */
final class FakeAwsCredentialsService implements AutoCloseable {

  static final String SESSION_TOKEN = "session-token";

  /** The web identity token and the container authorization token that it accepts. */
  static final String IDENTITY_TOKEN = "identity-token";

  private static final String ROLES = "/latest/meta-data/iam/security-credentials/";
  private static final String METADATA_TOKEN = "metadata-token";

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final List<String> paths = new CopyOnWriteArrayList<>();
  private volatile Duration lifetime = Duration.ofHours(6);
  private volatile boolean isDenying;

  FakeAwsCredentialsService() throws IOException {
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the paths of all requests so far. */
  List<String> paths() {
    return List.copyOf(paths);
  }

  void issueFor(Duration lifetime) {
    this.lifetime = lifetime;
  }

  void deny(boolean isDenying) {
    this.isDenying = isDenying;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      paths.add(exchange.getRequestURI().getPath());
      byte[] body = (isDenying ? "" : response(exchange)).getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(
          body.length == 0 ? 403 : 200, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /** Returns the response body, or an empty string if the request is not authorized. */
  private String response(HttpExchange exchange) throws IOException {
    String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    var headers = exchange.getRequestHeaders();
    boolean hasMetadataToken = METADATA_TOKEN.equals(headers.getFirst("x-aws-ec2-metadata-token"));
    return switch (exchange.getRequestURI().getPath()) {
      case "/" -> form.contains("WebIdentityToken=" + IDENTITY_TOKEN) ? xml() : "";
      case "/container" -> IDENTITY_TOKEN.equals(headers.getFirst("Authorization")) ? json() : "";
      case "/latest/api/token" -> METADATA_TOKEN;
      case ROLES -> hasMetadataToken ? "kodama" : "";
      case ROLES + "kodama" -> hasMetadataToken ? json() : "";
      default -> "";
    };
  }

  private String json() {
    return fill(
        """
        {"AccessKeyId": "%s", "SecretAccessKey": "%s", "Token": "%s", "Expiration": "%s"}
        """);
  }

  private String xml() {
    return fill(
        """
        <AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
          <AssumeRoleWithWebIdentityResult>
            <Credentials>
              <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey>
              <SessionToken>%s</SessionToken><Expiration>%s</Expiration>
            </Credentials>
          </AssumeRoleWithWebIdentityResult>
        </AssumeRoleWithWebIdentityResponse>
        """);
  }

  private String fill(String template) {
    Instant expiration = Instant.now().plus(lifetime).truncatedTo(ChronoUnit.SECONDS);
    return template.formatted(S3Server.ACCESS_KEY, S3Server.SECRET_KEY, SESSION_TOKEN, expiration);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
