package io.kodama.platform.mail;

import com.nimbusds.oauth2.sdk.ClientCredentialsGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import io.kodama.platform.outbound.BoundedHttpClient;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Fetches and caches the access token for XOAUTH2, using the client credentials grant (RFC 6749,
 * section 4.4). Thread-safe; callers block while a token is fetched.
 */
public final class OAuthTokens {

  /** Assumed when the response has no {@code expires_in}. */
  private static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(10);

  /** Keeps a long email queue from flooding the token endpoint while the settings are wrong. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private final MailConfig.OAuth config;
  private final String prefix;
  private final InstantSource clock;

  private @Nullable String token;
  private String failure = "";
  private Instant fetchedAt = Instant.MIN;
  private Instant refreshAt = Instant.MIN;

  /**
   * @param prefix of the settings that errors name, such as {@code mail.oauth}
   */
  public OAuthTokens(MailConfig.OAuth config, String prefix, InstantSource clock) {
    this.prefix = prefix;
    this.config = config;
    this.clock = clock;
  }

  /**
   * Returns a token that has at least a tenth of its lifetime left.
   *
   * @throws IOException with a message for the operator, which contains no secret
   */
  public synchronized String get() throws IOException {
    if (!clock.instant().isBefore(refreshAt)) {
      refresh();
    }
    if (token == null) {
      throw new IOException(failure);
    }
    return token;
  }

  /** Replaces a token that the mail server rejected, without waiting for it to expire. */
  public synchronized void invalidate(String rejectedToken) {
    Instant soonest = fetchedAt.plus(RETRY_DELAY);
    if (rejectedToken.equals(token) && soonest.isBefore(refreshAt)) {
      refreshAt = soonest;
    }
  }

  private void refresh() {
    fetchedAt = clock.instant();
    try {
      AccessToken fetched = fetch();
      Duration lifetime =
          fetched.getLifetime() > 0
              ? Duration.ofSeconds(Math.min(fetched.getLifetime(), Integer.MAX_VALUE))
              : DEFAULT_LIFETIME;
      token = fetched.getValue();
      refreshAt = fetchedAt.plus(lifetime.minus(lifetime.dividedBy(10)));
    } catch (IOException e) {
      token = null;
      failure = "cannot get an OAuth token from " + config.tokenUrl().getHost() + e.getMessage();
      refreshAt = clock.instant().plus(RETRY_DELAY);
    }
  }

  private AccessToken fetch() throws IOException {
    HTTPResponse response = send();
    TokenResponse parsed;
    try {
      parsed = TokenResponse.parse(response);
    } catch (ParseException | IllegalArgumentException e) {
      // The parser's message can quote the response, which may contain a token.
      throw new IOException(" (check " + prefix + ".token-url): the response contains no token", e);
    }
    if (parsed.indicatesSuccess()) {
      return parsed.toSuccessResponse().getTokens().getAccessToken();
    }
    ErrorObject error = parsed.toErrorResponse().getErrorObject();
    throw new IOException(
        " (check the %s settings and the secret's expiry date): HTTP %d %s %s"
            .formatted(
                prefix,
                response.getStatusCode(),
                Objects.toString(error.getCode(), ""),
                Objects.toString(error.getDescription(), "")));
  }

  private HTTPResponse send() throws IOException {
    HTTPRequest request =
        new TokenRequest(
                config.tokenUrl(),
                new ClientSecretPost(
                    new ClientID(config.clientId()), new Secret(config.clientSecret())),
                new ClientCredentialsGrant(),
                Scope.parse(config.scope()))
            .toHTTPRequest();
    try (BoundedHttpClient http = new BoundedHttpClient()) {
      HttpResponse<String> response =
          http.call(
              HttpRequest.newBuilder(config.tokenUrl())
                  .header("Content-Type", request.getEntityContentType().toString())
                  .header("Accept", "application/json")
                  .POST(HttpRequest.BodyPublishers.ofString(request.getBody()))
                  .build());
      HTTPResponse converted = new HTTPResponse(response.statusCode());
      response
          .headers()
          .firstValue("Content-Type")
          .ifPresent(type -> converted.setHeader("Content-Type", type));
      converted.setBody(response.body());
      return converted;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(": interrupted", e);
    } catch (IOException e) {
      throw new IOException(" (check " + prefix + ".token-url and the network): " + e, e);
    }
  }
}
