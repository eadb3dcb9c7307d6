package io.kodama.feature.mcp;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.oauth2.sdk.token.Tokens;
import io.kodama.core.auth.Secrets;
import io.kodama.core.permissions.TeamPermission;
import io.kodama.core.store.Actor;
import io.kodama.core.store.TokenHash;
import io.kodama.feature.mcp.McpTokenStore.McpToken;
import io.kodama.feature.mcp.OAuthGrantStore.Grant;
import io.kodama.feature.mcp.OAuthGrantStore.TokenPair;
import io.kodama.model.UserId;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Creates OAuth grants, and issues, verifies and revokes their tokens. Tokens are opaque, and their
 * only audience is the MCP endpoint. Thread-safe; blocks.
 *
 * <p>A refresh token has the form {@code FAMILY.SECRET}. The family is the same for the life of a
 * grant, so the reuse of any earlier token is detected without storing them all.
 */
record OAuthGrants(
    OAuthGrantStore store, McpClientService assistants, Duration accessTtl, InstantSource clock) {

  static final Duration CODE_TTL = Duration.ofMinutes(10);
  static final Duration REFRESH_TTL = Duration.ofDays(90);

  private static final String CODE_PREFIX = "kdoc_";
  private static final String ACCESS_PREFIX = "kdoa_";
  private static final String REFRESH_PREFIX = "kdor_";
  private static final Secrets SECRETS = new Secrets();

  /**
   * Records a user's approval. Returns empty if the user has too many MCP tokens.
   *
   * @param notAfter the expiry of the approving credential; null for a session
   */
  Optional<AuthorizationCode> approve(
      ConsentRequest request,
      McpScope scope,
      UserId user,
      @Nullable Instant notAfter,
      Actor actor) {
    Instant expiresAt = earlier(clock.instant().plus(CODE_TTL), notAfter);
    McpToken token =
        assistants
            .prepare(user, request.client().name(), expiresAt, actor)
            .asGrant(scope, request.redirectUri());
    Grant grant = new Grant(token, request.client().id(), request.codeChallenge(), notAfter);
    String code = CODE_PREFIX + SECRETS.randomToken();
    return store.add(grant, Secrets.hash(code), actor)
        ? Optional.of(new AuthorizationCode(code))
        : Optional.empty();
  }

  /** Exchanges an authorization code. A second valid exchange revokes the grant. */
  Tokens redeem(String clientId, AuthorizationCodeGrant request, Actor actor) {
    Grant grant = require(clientId, CODE_PREFIX, request.getAuthorizationCode().getValue());
    CodeVerifier verifier = request.getCodeVerifier();
    if (verifier == null
        || !CodeChallenge.compute(CodeChallengeMethod.S256, verifier)
            .getValue()
            .equals(grant.codeChallenge())) {
      throw invalid("code_verifier does not match the code_challenge.");
    }
    URI redirectUri = request.getRedirectionURI(); // optional since OAuth 2.1
    if (redirectUri != null && !redirectUri.equals(grant.token().redirectUri())) {
      throw invalid("redirect_uri differs from that of the authorization request.");
    }
    String family = REFRESH_PREFIX + SECRETS.newCode();
    return issue(
            grant,
            family,
            grant.token().scope(),
            first -> store.redeem(grant.token().id(), Secrets.hash(family), first))
        .orElseThrow(() -> revokeForReuse(grant, "authorization code", actor));
  }

  /**
   * Exchanges a refresh token. Reuse revokes the grant.
   *
   * @param requested can only narrow the scope. Requesting more is no error, because the user may
   *     have granted less than the client is configured with.
   */
  Tokens refresh(String clientId, String refreshToken, @Nullable Scope requested, Actor actor) {
    String family = familyOf(refreshToken);
    Grant grant = require(clientId, REFRESH_PREFIX, family);
    McpScope granted = grant.token().scope();
    McpScope scope = McpScope.widestIn(requested).filter(granted::includes).orElse(granted);
    TokenHash used = Secrets.hash(refreshToken);
    return issue(
            grant,
            family,
            scope,
            next -> store.rotate(grant.token().id(), used, next, clock.instant()))
        .orElseThrow(() -> revokeForReuse(grant, "refresh token", actor));
  }

  /** Revokes the grant of an access or refresh token, if it belongs to the client (RFC 7009). */
  void revoke(String clientId, String token, Actor actor) {
    find(ACCESS_PREFIX, token)
        .or(() -> find(REFRESH_PREFIX, familyOf(token)))
        .filter(grant -> grant.clientId().equals(clientId))
        .ifPresent(grant -> assistants.revoke(grant.token(), "revoked by the client", actor));
  }

  /** Returns the grant of a valid access token. */
  Optional<McpToken> verify(String accessToken) {
    Optional<McpToken> found = find(ACCESS_PREFIX, accessToken).map(Grant::token);
    found.ifPresent(assistants::recordUse);
    return found;
  }

  /** Creates tokens, and returns them if {@code save} accepts their hashes. */
  private Optional<Tokens> issue(
      Grant grant, String family, McpScope scope, Predicate<TokenPair> save) {
    if (assistants.isSuspended(grant.token())) {
      throw invalid(TeamPermission.CONNECT_ASSISTANTS.denial());
    }
    Instant now = clock.instant();
    String access = ACCESS_PREFIX + SECRETS.randomToken();
    String refresh = family + "." + SECRETS.randomToken();
    Instant refreshExpiry = earlier(now.plus(REFRESH_TTL), grant.notAfter());
    Instant accessExpiry = earlier(now.plus(accessTtl), refreshExpiry);
    if (!save.test(
        new TokenPair(
            Secrets.hash(access), accessExpiry, scope, Secrets.hash(refresh), refreshExpiry))) {
      return Optional.empty();
    }
    long seconds = Math.max(1, Duration.between(now, accessExpiry).toSeconds());
    return Optional.of(
        new Tokens(
            new BearerAccessToken(access, seconds, scope.toOAuth()), new RefreshToken(refresh)));
  }

  private Optional<Grant> find(String prefix, String secret) {
    return secret.startsWith(prefix)
        ? store
            .find(Secrets.hash(secret), clock.instant())
            .filter(grant -> assistants.isValid(grant.token()))
        : Optional.empty();
  }

  private Grant require(String clientId, String prefix, String secret) {
    return find(prefix, secret)
        .filter(grant -> grant.clientId().equals(clientId))
        .orElseThrow(() -> invalid("The grant is unknown, expired or revoked. Authorize again."));
  }

  private OAuthException revokeForReuse(Grant grant, String kind, Actor actor) {
    assistants.revoke(grant.token(), kind + " reused", actor);
    return invalid("The " + kind + " was already used, so the grant is revoked. Authorize again.");
  }

  private static String familyOf(String refreshToken) {
    return refreshToken.split("\\.", 2)[0];
  }

  private static Instant earlier(Instant time, @Nullable Instant limit) {
    return limit != null && limit.isBefore(time) ? limit : time;
  }

  private static OAuthException invalid(String description) {
    return new OAuthException(OAuth2Error.INVALID_GRANT, description);
  }
}
