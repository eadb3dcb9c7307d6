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
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.kodama.core.auth.Tickets;
import io.kodama.core.auth.Tickets.Purpose;
import io.kodama.platform.config.ProviderConfig;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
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
  private static final Duration SKEW = Duration.ofMinutes(2);

  /**
   * How long the discovery document is cached. Providers rarely change their endpoints, and
   * announce it in advance.
   */
  private static final Duration FRESH = Duration.ofHours(1);

  private static final Duration PAUSE = Duration.ofSeconds(3);

  private static final Logger LOG = LoggerFactory.getLogger(OpenIdProvider.class);
  private static final String PROVIDER = "provider";
  private static final String RETURN = "return";

  private final ProviderConfig config;
  private final ProviderHttp http;
  private final Tickets tickets;
  private final InstantSource clock;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable Description description;
  private @Nullable IOException failure;
  private Instant readAgain = Instant.MIN;

  OpenIdProvider(ProviderConfig config, ProviderHttp http, Tickets tickets, InstantSource clock) {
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

  /**
   * Starts the authorization code flow.
   *
   * @param returnTo the redirect URI, which must be registered with the provider
   * @throws IOException if the provider is unreachable
   */
  public Departure depart(String returnTo) throws IOException {
    Description provider = description();
    String ticket =
        tickets.issue(Purpose.PROVIDER, Map.of(PROVIDER, config.id(), RETURN, returnTo));
    Scope scope = Scope.parse("openid " + String.join(" ", config.scopes()));
    URI address =
        new AuthenticationRequest.Builder(
                ResponseType.CODE, scope, new ClientID(config.clientId()), URI.create(returnTo))
            .endpointURI(provider.metadata().getAuthorizationEndpointURI())
            .state(new State(Tickets.derived(ticket, "state")))
            .nonce(new Nonce(Tickets.derived(ticket, "nonce")))
            .codeChallenge(verifier(ticket), CodeChallengeMethod.S256)
            .build()
            .toURI();
    return new Departure(address.toString(), ticket);
  }

  private static CodeVerifier verifier(String ticket) {
    return new CodeVerifier(Tickets.derived(ticket, "verifier"));
  }

  /** Completes the flow and identifies the user. Never throws for invalid input. */
  public Arrival arrive(Comeback comeback) {
    Map<String, Object> ticket = tickets.read(Purpose.PROVIDER, comeback.ticket()).orElse(Map.of());
    if (!config.id().equals(ticket.get(PROVIDER))
        || !Tickets.derived(comeback.ticket(), "state").equals(comeback.state())
        || !tickets.spend(comeback.ticket())) {
      return new Arrival.Refused("it did not begin in this browser, or too long ago");
    }
    try {
      Description provider = description();
      if (comeback.issuer() != null && !comeback.issuer().equals(provider.issuers().stated())) {
        return new Arrival.Refused("another provider has answered"); // RFC 9207
      }
      OIDCTokenResponse tokens =
          tokens(provider, comeback, URI.create(String.valueOf(ticket.get(RETURN))));
      return read(provider, tokens, new Nonce(Tickets.derived(comeback.ticket(), "nonce")));
    } catch (IOException e) {
      return new Arrival.Unreachable(String.valueOf(e.getMessage()));
    } catch (ParseException | java.text.ParseException | JOSEException | BadJOSEException e) {
      return new Arrival.Refused(String.valueOf(e.getMessage()));
    }
  }

  private OIDCTokenResponse tokens(Description provider, Comeback comeback, URI returnTo)
      throws IOException, ParseException {
    AuthorizationCodeGrant grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(comeback.code()), returnTo, verifier(comeback.ticket()));
    URI endpoint = provider.metadata().getTokenEndpointURI();
    TokenRequest request =
        config.clientSecret().isEmpty()
            ? new TokenRequest.Builder(endpoint, new ClientID(config.clientId()), grant).build()
            : new TokenRequest.Builder(endpoint, credentials(provider), grant).build();
    TokenResponse answer = OIDCTokenResponseParser.parse(request.toHTTPRequest().send(http));
    if (!answer.indicatesSuccess()) {
      throw new ParseException(
          "the provider refused the code: "
              + answer.toErrorResponse().getErrorObject().toJSONObject());
    }
    return (OIDCTokenResponse) answer.toSuccessResponse();
  }

  private ClientAuthentication credentials(Description provider) {
    ClientID id = new ClientID(config.clientId());
    Secret secret = new Secret(config.clientSecret());
    List<ClientAuthenticationMethod> ways = provider.metadata().getTokenEndpointAuthMethods();
    boolean inBody =
        ways != null
            && !ways.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
            && ways.contains(ClientAuthenticationMethod.CLIENT_SECRET_POST);
    return inBody ? new ClientSecretPost(id, secret) : new ClientSecretBasic(id, secret);
  }

  private Arrival read(Description provider, OIDCTokenResponse tokens, Nonce nonce)
      throws IOException,
          ParseException,
          java.text.ParseException,
          JOSEException,
          BadJOSEException {
    JWT token = tokens.getOIDCTokens().getIDToken();
    JWTClaimsSet said = token.getJWTClaimsSet();
    if (said == null) {
      return new Arrival.Refused("the ID token is encrypted; turn off encryption at the provider");
    }
    String named = said.getIssuer() == null ? "" : said.getIssuer();
    String expected =
        provider.issuers().expected(named, said.getClaim("tid") instanceof String t ? t : "");
    IDTokenValidator validator =
        new IDTokenValidator(
            new Issuer(expected),
            new ClientID(config.clientId()),
            new IdTokenKeys(provider, config.clientSecret()),
            null);
    validator.setMaxClockSkew((int) SKEW.toSeconds());
    IDTokenClaimsSet verified = validator.validate(token, nonce);
    ProviderClaims claims =
        new UserInfoClaims(config, http)
            .complete(
                verified,
                provider.metadata().getUserInfoEndpointURI(),
                tokens.getOIDCTokens().getAccessToken());
    if (!claims.isIn(config.domains(), provider.issuers().isGoogle())) {
      if (claims.verifiedEmail().isEmpty()) {
        LOG.info(
            "sign-in refused: openid.{}.domains requires an email claim with email_verified",
            config.id());
      }
      return new Arrival.Stranger();
    }
    return new Arrival.Known(
        claims.account(
            config, provider.issuers().kept(expected), verified.getSubject().getValue()));
  }

  /**
   * Returns the discovery document, or the last cached one if it cannot be fetched. During an
   * outage, one caller retries every few seconds and the others do not wait for a fetch of their
   * own.
   */
  private Description description() throws IOException {
    lock.lock();
    try {
      Instant now = clock.instant();
      if (!now.isBefore(readAgain)) {
        read(now);
      }
      if (description == null) {
        throw new IOException(String.valueOf(failure == null ? "" : failure.getMessage()), failure);
      }
      return description;
    } finally {
      lock.unlock();
    }
  }

  private void read(Instant now) {
    try {
      description = Description.read(config.issuer(), http);
      readAgain = now.plus(FRESH);
    } catch (IOException e) {
      LOG.warn("sign-in with {} does not work now: {}", config.name(), e.toString());
      failure = e;
      readAgain = clock.instant().plus(PAUSE);
    }
  }

  /**
   * The redirect to the provider.
   *
   * @param ticket for the browser to keep and return
   */
  public record Departure(String url, String ticket) {

    /** Omits the ticket. */
    @Override
    public String toString() {
      return "Departure[" + url + "]";
    }
  }

  /**
   * The parameters with which a browser returns.
   *
   * @param issuer the issuer that the provider reported, or null
   */
  public record Comeback(String ticket, String state, String code, @Nullable String issuer) {

    /** Omits the secrets. */
    @Override
    public String toString() {
      return "Comeback[" + issuer + "]";
    }
  }

  /** The result of the callback. */
  public sealed interface Arrival {
    record Known(OutsideAccount account) implements Arrival {}

    /** The provider did not confirm that the user belongs to an allowed domain. */
    record Stranger() implements Arrival {}

    /**
     * @param why the reason, for the log
     */
    record Refused(String why) implements Arrival {}

    /**
     * @param why the reason, for the log
     */
    record Unreachable(String why) implements Arrival {}
  }
}
