package io.kodama.feature.signin.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.kodama.core.auth.SignInTickets;
import io.kodama.core.auth.SignInTickets.Purpose;
import io.kodama.core.user.ProviderLogoutStore;
import io.kodama.platform.runtime.ClusterClock;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The OpenID Connect client for one identity provider. The browser keeps a ticket that it sends
 * only to this server. The state, nonce and PKCE challenge are hashes of that ticket, so an
 * intercepted authorization code is useless and a code cannot be injected into another user's
 * sign-in. Thread-safe and blocking.
 */
public final class OpenIdProvider {

  /** Allowed clock skew. ID tokens are valid for minutes. */
  static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(2);

  /**
   * How long the discovery document is cached. Providers rarely change their endpoints, and
   * announce it in advance.
   */
  private static final Duration DISCOVERY_TTL = Duration.ofHours(1);

  private static final Duration DISCOVERY_RETRY_DELAY = Duration.ofSeconds(3);

  private static final Logger LOG = LoggerFactory.getLogger(OpenIdProvider.class);
  private static final String PROVIDER_CLAIM = "provider";
  private static final String REDIRECT_URI_CLAIM = "return";

  private final OpenIdProviderConfig config;
  private final OpenIdHttpClient http;
  private final SignInTickets tickets;
  private final InstantSource clock;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable OpenIdDiscovery discovery;
  private @Nullable IOException failure;
  private Instant refreshAt = Instant.MIN;

  OpenIdProvider(
      OpenIdProviderConfig config,
      OpenIdHttpClient http,
      SignInTickets tickets,
      InstantSource clock) {
    this.config = config;
    this.http = http;
    this.tickets = tickets;
    this.clock = clock;
  }

  public String id() {
    return config.id();
  }

  /** Returns the provider's display name. */
  public String name() {
    return config.name();
  }

  public OpenIdProviderConfig config() {
    return config;
  }

  /**
   * Starts the authorization code flow.
   *
   * @param redirectUri the redirect URI, which must be registered with the provider
   * @param fresh whether the user must authenticate even with a session at the provider
   * @param maxAge otherwise, the age of an authentication from which the user must repeat it
   * @throws IOException if the provider is unreachable
   */
  public AuthorizationRedirect startAuthorization(
      String redirectUri, boolean fresh, Optional<Duration> maxAge) throws IOException {
    OpenIdDiscovery provider = discovery();
    Map<String, Object> claims =
        new HashMap<>(ProviderSession.requestClaims(fresh, clock.instant()));
    claims.put(PROVIDER_CLAIM, config.id());
    claims.put(REDIRECT_URI_CLAIM, redirectUri);
    String ticket = tickets.issue(Purpose.PROVIDER, claims);
    Scope scope = Scope.parse("openid " + String.join(" ", config.scopes()));
    var request =
        new AuthenticationRequest.Builder(
                ResponseType.CODE, scope, new ClientID(config.clientId()), URI.create(redirectUri))
            .endpointURI(provider.metadata().getAuthorizationEndpointURI())
            .state(new State(SignInTickets.derive(ticket, "state")))
            .nonce(new Nonce(SignInTickets.derive(ticket, "nonce")))
            .codeChallenge(verifier(ticket), CodeChallengeMethod.S256);
    if (fresh) {
      // Only max_age obliges the provider to return auth_time.
      request.prompt(new Prompt(Prompt.Type.LOGIN)).maxAge(0);
    } else {
      maxAge.ifPresent(age -> request.maxAge(Math.toIntExact(age.toSeconds())));
    }
    return new AuthorizationRedirect(request.build().toURI().toString(), ticket);
  }

  private static CodeVerifier verifier(String ticket) {
    return new CodeVerifier(SignInTickets.derive(ticket, "verifier"));
  }

  /** Completes the flow and identifies the user. Never throws for invalid input. */
  public CallbackResult handleCallback(Callback callback) {
    Map<String, Object> ticket = tickets.read(Purpose.PROVIDER, callback.ticket()).orElse(Map.of());
    if (!config.id().equals(ticket.get(PROVIDER_CLAIM))
        || !SignInTickets.derive(callback.ticket(), "state").equals(callback.state())
        || !tickets.consume(callback.ticket())) {
      return new CallbackResult.Rejected(
          "the sign-in was not started in this browser, or it has expired");
    }
    try {
      OpenIdDiscovery provider = discovery();
      if (callback.issuer() != null && !callback.issuer().equals(provider.issuers().stated())) {
        return new CallbackResult.Rejected("the response came from a different issuer"); // RFC 9207
      }
      OIDCTokenResponse tokens =
          exchangeCode(
              provider, callback, URI.create(String.valueOf(ticket.get(REDIRECT_URI_CLAIM))));
      return read(
          provider, tokens, ticket, new Nonce(SignInTickets.derive(callback.ticket(), "nonce")));
    } catch (IOException e) {
      return new CallbackResult.Unreachable(String.valueOf(e.getMessage()));
    } catch (ParseException | java.text.ParseException | JOSEException | BadJOSEException e) {
      return new CallbackResult.Rejected(String.valueOf(e.getMessage()));
    }
  }

  HTTPResponse requestTokens(OpenIdDiscovery provider, Callback callback, URI redirectUri)
      throws IOException {
    AuthorizationCodeGrant grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(callback.code()), redirectUri, verifier(callback.ticket()));
    URI endpoint = provider.metadata().getTokenEndpointURI();
    TokenRequest request =
        config.clientSecret().isEmpty()
            ? new TokenRequest.Builder(endpoint, new ClientID(config.clientId()), grant).build()
            : new TokenRequest.Builder(endpoint, clientAuthentication(provider), grant).build();
    return request.toHTTPRequest().send(http);
  }

  /**
   * Verifies the token of a back-channel logout.
   *
   * @throws IOException if the provider is unreachable
   * @throws InvalidLogoutTokenException if the token is invalid
   */
  public ProviderLogoutStore.Logout verifyLogoutToken(String token) throws IOException {
    return new LogoutTokenVerifier(config, discovery())
        .verify(token, ClusterClock.machine(clock).instant());
  }

  private OIDCTokenResponse exchangeCode(
      OpenIdDiscovery provider, Callback callback, URI redirectUri)
      throws IOException, ParseException {
    TokenResponse response =
        OIDCTokenResponseParser.parse(requestTokens(provider, callback, redirectUri));
    if (!response.indicatesSuccess()) {
      throw new ParseException(
          "the provider rejected the authorization code: "
              + response.toErrorResponse().getErrorObject().toJSONObject());
    }
    return (OIDCTokenResponse) response.toSuccessResponse();
  }

  private ClientAuthentication clientAuthentication(OpenIdDiscovery provider) {
    ClientID id = new ClientID(config.clientId());
    Secret secret = new Secret(config.clientSecret());
    List<ClientAuthenticationMethod> methods = provider.metadata().getTokenEndpointAuthMethods();
    boolean inBody =
        methods != null
            && !methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
            && methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_POST);
    return inBody ? new ClientSecretPost(id, secret) : new ClientSecretBasic(id, secret);
  }

  private CallbackResult read(
      OpenIdDiscovery provider, OIDCTokenResponse tokens, Map<String, Object> ticket, Nonce nonce)
      throws IOException,
          ParseException,
          java.text.ParseException,
          JOSEException,
          BadJOSEException {
    JWT token = tokens.getOIDCTokens().getIDToken();
    JWTClaimsSet unverifiedClaims = token.getJWTClaimsSet();
    if (unverifiedClaims == null) {
      return new CallbackResult.Rejected(
          "the ID token is encrypted; turn off encryption at the provider");
    }
    String tokenIssuer = unverifiedClaims.getIssuer() == null ? "" : unverifiedClaims.getIssuer();
    String expected =
        provider
            .issuers()
            .expected(tokenIssuer, unverifiedClaims.getClaim("tid") instanceof String t ? t : "");
    IDTokenValidator validator =
        new IDTokenValidator(
            new Issuer(expected),
            new ClientID(config.clientId()),
            new IdTokenKeys(provider, config.clientSecret()),
            null);
    validator.setMaxClockSkew((int) MAX_CLOCK_SKEW.toSeconds());
    IDTokenClaimsSet verified = validator.validate(token, nonce);
    ProviderClaims claims =
        new UserInfoClaims(config, http)
            .complete(
                verified,
                provider.metadata().getUserInfoEndpointURI(),
                tokens.getOIDCTokens().getAccessToken());
    if (!claims.isInDomains(config.domains(), provider.issuers().isGoogle())) {
      if (claims.verifiedEmail().isEmpty()) {
        LOG.info(
            "Single sign-on was rejected: openid.{}.domains requires an email claim with"
                + " email_verified",
            config.id());
      }
      return new CallbackResult.DomainNotAllowed();
    }
    return new CallbackResult.Authenticated(
        claims.toExternalIdentity(
            config,
            provider.issuers().canonical(expected),
            verified.getSubject().getValue(),
            ProviderSession.confirm(ticket, verified, claims.sessionId(), clock.instant())));
  }

  /**
   * Returns the discovery document, or the last cached one if it cannot be fetched. During an
   * outage, one caller retries every few seconds and the others do not wait for a fetch of their
   * own.
   */
  private OpenIdDiscovery discovery() throws IOException {
    lock.lock();
    try {
      Instant now = clock.instant();
      if (!now.isBefore(refreshAt)) {
        read(now);
      }
      if (discovery == null) {
        throw new IOException(String.valueOf(failure == null ? "" : failure.getMessage()), failure);
      }
      return discovery;
    } finally {
      lock.unlock();
    }
  }

  private void read(Instant now) {
    try {
      discovery = OpenIdDiscovery.fetch(config.issuer(), http);
      refreshAt = now.plus(DISCOVERY_TTL);
    } catch (IOException e) {
      LOG.warn("Single sign-on with {} is unavailable: {}", config.name(), e.toString());
      failure = e;
      refreshAt = clock.instant().plus(DISCOVERY_RETRY_DELAY);
    }
  }

  /**
   * The redirect to the provider.
   *
   * @param ticket for the browser to keep and return
   */
  public record AuthorizationRedirect(String url, String ticket) {

    /** Omits the ticket. */
    @Override
    public String toString() {
      return "AuthorizationRedirect[" + url + "]";
    }
  }

  /**
   * The parameters with which a browser returns.
   *
   * @param issuer the issuer that the provider reported, or null
   */
  public record Callback(String ticket, String state, String code, @Nullable String issuer) {

    /** Omits the secrets. */
    @Override
    public String toString() {
      return "Callback[" + issuer + "]";
    }
  }

  /** The result of the callback. */
  public sealed interface CallbackResult {
    record Authenticated(ExternalIdentity account) implements CallbackResult {}

    /** The provider did not confirm that the user belongs to an allowed domain. */
    record DomainNotAllowed() implements CallbackResult {}

    /**
     * @param reason the reason, for the log
     */
    record Rejected(String reason) implements CallbackResult {}

    /**
     * @param reason the reason, for the log
     */
    record Unreachable(String reason) implements CallbackResult {}
  }
}
