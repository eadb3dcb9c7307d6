package io.kodama.client;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.Session;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the access tokens of one session, for both the WebSocket client and {@link
 * KodamaApi#as(Supplier)}.
 *
 * <p>An access token is reused until shortly before it expires. The single-use refresh token is
 * then exchanged for a new pair. Only one thread refreshes at a time, because the server treats a
 * reused refresh token as stolen and revokes the session.
 *
 * <p>If a refresh response is lost, the same token is retried immediately and then on each call;
 * the server accepts it for a short grace period. Only an error from the server itself ends the
 * session. A proxy's response is always treated as temporary, whatever its status. When the session
 * ends, this class signs in again if it has a user name and password.
 *
 * <p>Thread-safe. Calls block during requests to the server.
 */
public final class RefreshingTokens implements TokenSupplier, Supplier<String> {

  /** An access token is renewed this long before it expires. */
  private static final Duration EXPIRY_MARGIN = Duration.ofSeconds(30);

  /**
   * A refresh that fails within this time is retried immediately, because the caller has not waited
   * long.
   */
  private static final Duration IMMEDIATE_RETRY_WINDOW = Duration.ofSeconds(4);

  /** Server error codes that are not worth retrying. */
  private static final Set<String> PERMANENT_ERROR_CODES =
      Set.of("invalid_refresh_token", "wrong_credentials", "not_allowed", "invalid");

  private final ReentrantLock lock = new ReentrantLock();
  private final KodamaApi api;
  private final @Nullable Supplier<Session> signIn;
  private final Consumer<Session> rotated;
  private final InstantSource clock;
  private @Nullable Session session;
  private Instant expiresAt = Instant.MIN;
  private Instant refreshAt = Instant.MIN;

  RefreshingTokens(
      KodamaApi api,
      @Nullable Session session,
      @Nullable Supplier<Session> signIn,
      Consumer<Session> rotated,
      InstantSource clock) {
    this.api = api;
    this.signIn = signIn;
    this.rotated = rotated;
    this.clock = clock;
    if (session != null) {
      setSession(session);
    }
  }

  /**
   * Returns a supplier that signs in on first use, and again whenever the refresh token is
   * rejected.
   *
   * @param deviceId the client's device ID; tokens are valid for one device only
   */
  public static RefreshingTokens signingIn(
      KodamaApi api, String username, String password, String deviceId) {
    return new RefreshingTokens(
        api,
        null,
        () -> api.login(username, password, deviceId),
        session -> {},
        InstantSource.system());
  }

  /**
   * Returns a supplier that continues an existing session.
   *
   * @param rotated called with each new session so that it can be saved; the previous one is
   *     already invalid. Called on the thread that requested the token, never concurrently.
   */
  public static RefreshingTokens of(KodamaApi api, Session session, Consumer<Session> rotated) {
    return new RefreshingTokens(api, session, null, rotated, InstantSource.system());
  }

  /**
   * Returns a token for the WebSocket client.
   *
   * @throws UnauthenticatedException if the server accepts neither the refresh token nor the
   *     password
   * @throws ProblemException if the server rejects the request temporarily, or a proxy responds
   * @throws UncheckedIOException if the server is unreachable
   */
  @Override
  public AccessToken token(Need need) {
    lock.lock();
    try {
      Session current = session;
      if (current == null || need == Need.FRESH || !clock.instant().isBefore(refreshAt)) {
        current = renew(current);
      }
      return new AccessToken(current.accessToken(), expiresAt);
    } finally {
      lock.unlock();
    }
  }

  /** Returns a token for an HTTP request. Throws the same exceptions as {@link #token}. */
  @Override
  public String get() {
    return token(Need.CONNECT).value();
  }

  private Session renew(@Nullable Session current) {
    if (current != null) {
      try {
        return rotate(exchange(current.refreshToken()));
      } catch (ProblemException e) {
        if (!isPermanent(e)) {
          throw e;
        }
        if (signIn == null) {
          throw new UnauthenticatedException(
              "the refresh token is no longer valid: " + e.getMessage());
        }
        session = null;
      }
    }
    if (signIn == null) {
      throw new UnauthenticatedException("no session and no password to sign in with");
    }
    try {
      return rotate(validate(signIn.get()));
    } catch (ProblemException e) {
      throw isPermanent(e)
          ? new UnauthenticatedException("the server rejected the sign-in: " + e.getMessage())
          : e;
    }
  }

  /** Exchanges the refresh token, retrying once if the first response may have been lost. */
  private Session exchange(String refreshToken) {
    Instant since = clock.instant();
    try {
      return validate(api.refresh(refreshToken));
    } catch (ProblemException | UncheckedIOException e) {
      boolean lost = !(e instanceof ProblemException problem) || problem.code().isEmpty();
      if (!lost
          || Thread.currentThread().isInterrupted()
          || clock.instant().isAfter(since.plus(IMMEDIATE_RETRY_WINDOW))) {
        throw e;
      }
      return validate(api.refresh(refreshToken));
    }
  }

  /** Validates the response, because a proxy may return an unrelated document. */
  private static Session validate(@Nullable Session response) {
    if (response == null
        || isMissing(response.accessToken())
        || isMissing(response.refreshToken())
        || response.expiresIn() <= 0) {
      throw new ProblemException(200, "", "the response did not come from a Kodama server", null);
    }
    return response;
  }

  private static boolean isMissing(@Nullable String token) {
    return token == null || token.isEmpty();
  }

  private static boolean isPermanent(ProblemException e) {
    return PERMANENT_ERROR_CODES.contains(e.code());
  }

  private Session rotate(Session next) {
    setSession(next);
    rotated.accept(next);
    return next;
  }

  private void setSession(Session next) {
    Instant now = clock.instant();
    Duration lifetime = Duration.ofSeconds(next.expiresIn());
    Duration expiryMargin =
        lifetime.dividedBy(2).compareTo(EXPIRY_MARGIN) < 0 ? lifetime.dividedBy(2) : EXPIRY_MARGIN;
    session = next;
    expiresAt = now.plus(lifetime);
    refreshAt = expiresAt.minus(expiryMargin);
  }
}
