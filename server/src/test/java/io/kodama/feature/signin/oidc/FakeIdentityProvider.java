package io.kodama.feature.signin.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A local OpenID Connect identity provider for tests. It follows the specification unless a test
 * overrides its behavior, and requires no passwords.
 */
public final class FakeIdentityProvider implements AutoCloseable {

  public static final String CLIENT = "kodama";
  public static final String SECRET = "between the two of us and long enough for HS256";

  private final HttpServer server;
  private final Map<String, Grant> codes = new ConcurrentHashMap<>();
  private volatile ECKey key = newKey();
  private volatile String issuer;
  private volatile String secret = SECRET;
  private volatile String advertisedAlgorithm = "ES256";
  private volatile @Nullable String hmacKey;
  private volatile int userInfoStatus = 404;
  private volatile Map<String, Object> userInfo = Map.of();

  /**
   * The parameters of an authorization request, and the change to apply to the claims of its ID
   * token.
   */
  private record Grant(Map<String, List<String>> asked, Consumer<JWTClaimsSet.Builder> change) {
    String asked(String name) {
      return first(asked, name);
    }
  }

  private static String first(Map<String, List<String>> parameters, String name) {
    return parameters.getOrDefault(name, List.of("")).getFirst();
  }

  public FakeIdentityProvider() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    issuer = address();
    server.createContext("/", this::serve);
    server.start();
  }

  private String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private static ECKey newKey() {
    try {
      return new ECKeyGenerator(Curve.P_256).keyID(UUID.randomUUID().toString()).generate();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the server configuration for this identity provider. */
  public OpenIdProviderConfig config(
      String id, List<String> domains, Map<String, List<Long>> rooms) {
    return new OpenIdProviderConfig(
        id,
        "Morino",
        address(),
        CLIENT,
        secret,
        List.of("profile"),
        domains,
        "groups",
        rooms,
        "admins",
        List.of("*"),
        "email",
        OpenIdProviderConfig.LinkBy.NONE);
  }

  /** Replaces the signing key and discards the old one. */
  public void rotateKey() {
    key = newKey();
  }

  /** Sets the client secret. Call it before {@link #config}. */
  public void useSecret(String clientSecret) {
    secret = clientSecret;
  }

  /** Signs ID tokens with HS256 and this key, and lists the given algorithm in its metadata. */
  public void signWithHmac(String signingKey, String advertised) {
    hmacKey = signingKey;
    advertisedAlgorithm = advertised;
  }

  /** Returns the published signing key as JSON. */
  public String publicKey() {
    return key.toPublicJWK().toJSONString();
  }

  /** Sets the response of the UserInfo endpoint. */
  public void userInfo(int status, Map<String, Object> claims) {
    userInfoStatus = status;
    userInfo = claims;
  }

  /** Sets the issuer that the provider reports. */
  public void setIssuer(String name) {
    issuer = name;
  }

  /**
   * Simulates a user signing in at the provider.
   *
   * @param url the authorization URL that the server redirected to
   * @param change modifies the claims of the ID token
   * @return the callback parameters: {@code state}, {@code code} and {@code issuer}
   */
  public Map<String, String> signIn(String url, Consumer<JWTClaimsSet.Builder> change) {
    Grant grant = new Grant(URLUtils.parseParameters(URI.create(url).getRawQuery()), change);
    String code = UUID.randomUUID().toString();
    codes.put(code, grant);
    return Map.of("state", grant.asked("state"), "code", code, "issuer", issuer);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      switch (path) {
        case "/.well-known/openid-configuration" -> respond(exchange, 200, metadata());
        case "/keys" -> respond(exchange, 200, new JWKSet(key.toPublicJWK()).toJSONObject());
        case "/token" -> token(exchange);
        case "/userinfo" -> respond(exchange, userInfoStatus, userInfo);
        default -> respond(exchange, 404, Map.of());
      }
    }
  }

  private Map<String, Object> metadata() {
    return Map.of(
        "issuer",
        issuer,
        "authorization_endpoint",
        address() + "/authorize",
        "token_endpoint",
        address() + "/token",
        "userinfo_endpoint",
        address() + "/userinfo",
        "jwks_uri",
        address() + "/keys",
        "response_types_supported",
        List.of("code"),
        "subject_types_supported",
        List.of("public"),
        "id_token_signing_alg_values_supported",
        List.of(advertisedAlgorithm));
  }

  private void token(HttpExchange exchange) throws IOException {
    Map<String, List<String>> sent =
        URLUtils.parseParameters(
            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    if (!hasCredentials(exchange)) {
      respond(exchange, 401, Map.of("error", "invalid_client"));
      return;
    }
    Grant grant = codes.remove(first(sent, "code"));
    if (grant == null || !isFor(grant, sent)) {
      respond(exchange, 400, Map.of("error", "invalid_grant"));
      return;
    }
    respond(
        exchange,
        200,
        Map.of("access_token", "x", "token_type", "Bearer", "id_token", idToken(grant)));
  }

  private boolean isFor(Grant grant, Map<String, List<String>> sent) {
    CodeChallenge challenge =
        CodeChallenge.compute(
            CodeChallengeMethod.S256, new CodeVerifier(first(sent, "code_verifier")));
    return challenge.getValue().equals(grant.asked("code_challenge"))
        && grant.asked("redirect_uri").equals(first(sent, "redirect_uri"));
  }

  private boolean hasCredentials(HttpExchange exchange) {
    String credentials =
        Base64.getEncoder()
            .encodeToString(
                (CLIENT + ":" + secret.replace(' ', '+')).getBytes(StandardCharsets.UTF_8));
    return ("Basic " + credentials).equals(exchange.getRequestHeaders().getFirst("Authorization"));
  }

  private String idToken(Grant grant) {
    Instant now = Instant.now();
    JWTClaimsSet.Builder claims =
        new JWTClaimsSet.Builder()
            .issuer(issuer)
            .subject("1")
            .audience(CLIENT)
            .issueTime(Date.from(now))
            .expirationTime(Date.from(now.plus(Duration.ofMinutes(5))))
            .claim("nonce", grant.asked("nonce"));
    grant.change().accept(claims);
    return sign(claims);
  }

  /** Returns a logout token, to which the change must add a subject or a session ID. */
  public String logoutToken(Consumer<JWTClaimsSet.Builder> change) {
    Instant now = Instant.now();
    JWTClaimsSet.Builder claims =
        new JWTClaimsSet.Builder()
            .issuer(issuer)
            .audience(CLIENT)
            .issueTime(Date.from(now))
            .expirationTime(Date.from(now.plus(Duration.ofMinutes(5))))
            .jwtID(UUID.randomUUID().toString())
            .claim(
                "events", Map.of("http://schemas.openid.net/event/backchannel-logout", Map.of()));
    change.accept(claims);
    return sign(claims);
  }

  private String sign(JWTClaimsSet.Builder claims) {
    ECKey signing = key;
    String hmac = hmacKey;
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(hmac == null ? JWSAlgorithm.ES256 : JWSAlgorithm.HS256)
                .keyID(signing.getKeyID())
                .build(),
            claims.build());
    try {
      token.sign(hmac == null ? new ECDSASigner(signing) : new MACSigner(hmac));
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
    return token.serialize();
  }

  private static void respond(HttpExchange exchange, int status, Map<String, Object> body)
      throws IOException {
    byte[] json = JSONObjectUtils.toJSONString(body).getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, json.length);
    exchange.getResponseBody().write(json);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
