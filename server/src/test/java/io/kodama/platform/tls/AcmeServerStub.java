package io.kodama.platform.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;

/** An ACME server with a test clock. It issues certificates without validating the domain. */
final class AcmeServerStub implements AutoCloseable {

  static final Duration LIFETIME = Duration.ofDays(45);

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer server;
  private final InstantSource clock;
  private final KeyPair issuer;
  private volatile String certificate = "";

  /** The payload of every new-order request. */
  final List<JsonNode> orders = new CopyOnWriteArrayList<>();

  final AtomicInteger renewalInfoRequests = new AtomicInteger();

  /** The ACME error type with which orders fail; empty to accept them. */
  volatile String orderError = "";

  volatile boolean rejectsReplacements;

  /** The body of the renewal information response, or empty if the server offers none. */
  volatile String renewalInfo = "";

  /** Sent with errors and renewal information. */
  volatile Duration retryAfter = Duration.ofHours(2);

  AcmeServerStub(InstantSource clock) throws IOException, NoSuchAlgorithmException {
    issuer = KeyPairGenerator.getInstance("EC").generateKeyPair();
    this.clock = clock;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  URI url(String path) {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + path);
  }

  void suggest(Instant start, Instant end) {
    renewalInfo = "{'suggestedWindow':{'start':'%s','end':'%s'}}".formatted(start, end);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Replay-Nonce", "bm9uY2U");
      exchange.getResponseHeaders().set("Location", url("order").toString());
      switch (exchange.getRequestURI().getPath().split("/", -1)[1]) {
        case "directory" ->
            reply(
                exchange,
                "{'newNonce':'@nonce','newAccount':'@account','newOrder':'@new-order'%s}"
                    .formatted(renewalInfo.isEmpty() ? "" : ",'renewalInfo':'@ari'"));
        case "nonce" -> exchange.sendResponseHeaders(200, -1);
        case "account" -> reply(exchange, "{'status':'valid'}");
        case "new-order" -> newOrder(exchange);
        case "finalize" -> {
          issue(payload(exchange).get("csr").textValue());
          reply(exchange, "{}");
        }
        case "order" -> reply(exchange, "{'status':'valid','certificate':'@certificate'}");
        case "certificate" ->
            reply(exchange, 200, "application/pem-certificate-chain", certificate);
        default -> {
          renewalInfoRequests.incrementAndGet();
          addRetryAfter(exchange);
          reply(exchange, renewalInfo);
        }
      }
    }
  }

  private void newOrder(HttpExchange exchange) throws IOException {
    JsonNode order = payload(exchange);
    orders.add(order);
    String error = rejectsReplacements && order.has("replaces") ? "alreadyReplaced" : orderError;
    if (error.isEmpty()) {
      reply(
          exchange,
          "{'status':'ready','authorizations':[],'finalize':'@finalize','identifiers':%s}"
              .formatted(order.get("identifiers")));
      return;
    }
    addRetryAfter(exchange);
    reply(
        exchange,
        error.equals("rateLimited") ? 429 : 400,
        "application/problem+json",
        "{'type':'urn:ietf:params:acme:error:%s','detail':'%s problem'}".formatted(error, error));
  }

  private void issue(String encodedRequest) throws IOException {
    PKCS10CertificationRequest request =
        new PKCS10CertificationRequest(Base64.getUrlDecoder().decode(encodedRequest));
    X509v3CertificateBuilder builder =
        new X509v3CertificateBuilder(
                new X500Name("CN=Test authority"),
                BigInteger.valueOf(500 + orders.size()),
                Date.from(clock.instant()),
                Date.from(clock.instant().plus(LIFETIME)),
                new X500Name("CN=Test"),
                request.getSubjectPublicKeyInfo())
            .addExtension(
                request.getRequestedExtensions().getExtension(Extension.subjectAlternativeName))
            .addExtension(
                Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(new byte[20]));
    try {
      byte[] der =
          builder
              .build(new JcaContentSignerBuilder("SHA384withECDSA").build(issuer.getPrivate()))
              .getEncoded();
      certificate =
          "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
              .formatted(Base64.getMimeEncoder().encodeToString(der));
    } catch (OperatorCreationException e) {
      throw new IOException(e);
    }
  }

  private void addRetryAfter(HttpExchange exchange) {
    Instant time = clock.instant().plus(retryAfter);
    exchange
        .getResponseHeaders()
        .set(
            "Retry-After",
            DateTimeFormatter.RFC_1123_DATE_TIME.format(time.atZone(ZoneOffset.UTC)));
  }

  private static JsonNode payload(HttpExchange exchange) throws IOException {
    String encoded = JSON.readTree(exchange.getRequestBody()).get("payload").textValue();
    return JSON.readTree(Base64.getUrlDecoder().decode(encoded));
  }

  private void reply(HttpExchange exchange, String json) throws IOException {
    reply(exchange, 200, "application/json", json);
  }

  /**
   * Sends a response. In the body, {@code '} is replaced with a double quote and {@code @} with
   * this server's URL.
   */
  private void reply(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    byte[] bytes = body.replace('\'', '"').replace("@", url("").toString()).getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
