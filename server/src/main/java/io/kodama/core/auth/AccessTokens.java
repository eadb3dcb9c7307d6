package io.kodama.core.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jwt.JWTClaimsSet;
import io.kodama.core.store.AccountStatus;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.core.store.TokenHash;
import io.kodama.core.user.TokenStore;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Issues and verifies access tokens: JWTs signed with HS256 (RFC 7518, 3.2) that identify the
 * caller without a database query. The same processes sign and verify, so a key pair would add no
 * protection and cost a hundred times more per request. A key file with a key pair is still
 * supported, with ES256.
 *
 * <p>Claims: {@code sub} is the user id; {@code device_id} is present if the token is bound to a
 * device; {@code sid} is its session, or else {@code cred} is the encoded {@link Credential}, and
 * {@code bound} marks it as naming any API key behind it; {@code admin} and {@code bot} (a bot's
 * rights) are as of issuance; {@code iat} and {@code exp} are standard.
 *
 * <p>Thread-safe. Verification takes microseconds and does not block, except for bot tokens, which
 * are looked up in the store.
 */
public final class AccessTokens {

  /** Longer input is rejected without parsing. A valid token has about 300 characters. */
  private static final int MAX_TOKEN_LENGTH = 2048;

  private static final int BYTES_PER_CACHED_TOKEN = 400;
  private static final int MAX_CACHED_TOKENS =
      Math.min(20_000, HeapShare.TOKEN_CACHE.count(BYTES_PER_CACHED_TOKEN));

  private static final String DEVICE_CLAIM = "device_id";
  private static final String ADMIN_CLAIM = "admin";
  private static final String SESSION_CLAIM = "sid";
  private static final String CREDENTIAL_CLAIM = "cred";
  private static final String BOUND_CLAIM = "bound";
  private static final String BOT_RIGHTS_CLAIM = "bot";

  private final SigningKeys keys;
  private final TokenSigner signer;
  private final InstantSource clock;
  private final RevocationCache revocations;
  private final List<TokenVerifier> verifiers = new CopyOnWriteArrayList<>();

  /**
   * The claims of tokens whose signature is valid, which cannot change while the keys stay the
   * same. Expiry, revocation and the account's status are checked at every use.
   */
  private final Cache<TokenHash, Verified.Valid> signedClaims =
      Caffeine.newBuilder()
          .maximumSize(MAX_CACHED_TOKENS)
          .expireAfterAccess(Duration.ofMinutes(15))
          .executor(Runnable::run)
          .build();

  public AccessTokens(SigningKeys keys, RevocationCache revocations, InstantSource clock) {

    this.keys = keys;
    this.signer = new TokenSigner(keys, JOSEObjectType.JWT);
    this.clock = clock;
    this.revocations = revocations;
  }

  /** Verifies another kind of bearer token, such as bot tokens. */
  public interface TokenVerifier {
    /** Returns whether the token has this verifier's format. */
    boolean handles(String token);

    /** May block on the database. */
    Verified verify(String token);
  }

  /** Also accepts the tokens of this verifier from now on. */
  public void addVerifier(TokenVerifier verifier) {
    verifiers.add(verifier);
  }

  /**
   * Issues a token that belongs to no session and is valid until it expires.
   *
   * @param device null for a token that is valid on any device
   * @param ttl the lifetime, in whole seconds
   */
  public String issue(UserId user, @Nullable DeviceId device, boolean admin, Duration ttl) {
    return issue(user, device, 0, admin, ttl);
  }

  /** Issues a token that is revoked with its session. */
  public String issue(
      UserId user, @Nullable DeviceId device, long sessionId, boolean admin, Duration ttl) {
    JWTClaimsSet.Builder claims = claims(user, admin, ttl);
    if (device != null) {
      claims.claim(DEVICE_CLAIM, device.value());
    }
    if (sessionId != 0) {
      claims.claim(SESSION_CLAIM, Long.toString(sessionId));
    }
    return signer.sign(claims.build());
  }

  /** Issues a token that an administrator or an API key requested for a user. */
  public String issue(AccountStatus user, Credential credential, Duration ttl) {
    JWTClaimsSet.Builder claims =
        claims(user.userId(), user.admin(), ttl)
            .claim(CREDENTIAL_CLAIM, credential.encode())
            .claim(BOUND_CLAIM, true);
    if (user.bot()) {
      claims.claim(BOT_RIGHTS_CLAIM, user.rights().stream().map(Right::name).toList());
    }
    return signer.sign(claims.build());
  }

  private JWTClaimsSet.Builder claims(UserId user, boolean admin, Duration ttl) {
    Instant now = clock.instant();
    return new JWTClaimsSet.Builder()
        .subject(user.toString())
        .claim(ADMIN_CLAIM, admin)
        .issueTime(Date.from(now))
        .expirationTime(Date.from(now.plus(ttl)));
  }

  /** Verifies a token. Never throws for invalid input. */
  public Verified verify(String token) {
    if (token.length() > MAX_TOKEN_LENGTH) {
      return new Verified.Invalid(Reason.MALFORMED);
    }
    for (TokenVerifier verifier : verifiers) {
      if (verifier.handles(token)) {
        return verifier.verify(token);
      }
    }
    try {
      return checkCurrent(claimsOf(token));
    } catch (ParseException | IllegalArgumentException e) {
      return new Verified.Invalid(Reason.MALFORMED);
    } catch (JOSEException e) {
      return new Verified.Invalid(Reason.BAD_SIGNATURE);
    }
  }

  private Verified.Valid claimsOf(String token) throws ParseException, JOSEException {
    TokenHash hash = Secrets.hash(token);
    Verified.Valid issued = signedClaims.getIfPresent(hash);
    if (issued == null) {
      issued = read(signer.verify(token));
      signedClaims.put(hash, issued);
    }
    return issued;
  }

  /** Returns what a token granted when it was issued. */
  private static Verified.Valid read(JWTClaimsSet claims) throws ParseException {
    Date expiry = claims.getExpirationTime();
    String subject = claims.getSubject();
    UserId user = subject == null ? null : UserId.parse(subject).orElse(null);
    if (expiry == null || user == null) {
      throw new ParseException("the token has no expiry or no user", 0);
    }
    String device = claims.getStringClaim(DEVICE_CLAIM);
    return new Verified.Valid(
        user,
        device == null ? null : new DeviceId(device),
        credential(user, claims),
        Boolean.TRUE.equals(claims.getBooleanClaim(ADMIN_CLAIM)),
        expiry.toInstant(),
        botRights(claims));
  }

  private Verified checkCurrent(Verified.Valid issued) {
    if (!clock.instant().isBefore(issued.expiresAt())) {
      return new Verified.Invalid(Reason.EXPIRED);
    }
    if (revocations.isRevoked(issued.credential()) || revocations.isBlocked(issued.userId())) {
      return new Verified.Invalid(Reason.REVOKED);
    }
    AccountStatus status = revocations.statusOf(issued.userId());
    return status == null
        ? issued
        : new Verified.Valid(
            issued.userId(),
            issued.deviceId(),
            issued.credential(),
            status.admin(),
            issued.expiresAt(),
            status.bot() ? status.rights() : null);
  }

  /** A token with neither claim belongs to epoch 0. */
  private static Credential credential(UserId user, JWTClaimsSet claims) throws ParseException {
    String session = claims.getStringClaim(SESSION_CLAIM);
    if (session != null) {
      return Credential.ofSession(user, Long.parseLong(session));
    }
    String encoded = claims.getStringClaim(CREDENTIAL_CLAIM);
    Credential stated = Credential.parse(encoded == null ? user.toString() : encoded);
    // Tokens of 0.5.0, which last up to 30 days, do not name the configured key.
    return encoded != null && stated.apiKeyId() == 0 && claims.getClaim(BOUND_CLAIM) == null
        ? new Credential(stated.owner(), stated.issuers(), Credential.UNRECORDED_KEY)
        : stated;
  }

  private static @Nullable Set<Right> botRights(JWTClaimsSet claims) throws ParseException {
    List<String> names = claims.getStringListClaim(BOT_RIGHTS_CLAIM);
    return names == null
        ? null
        : names.stream().map(Right::valueOf).collect(Collectors.toUnmodifiableSet());
  }

  /** See {@link RevocationCache#isRevoked}. */
  public boolean isRevoked(Credential credential) {
    return revocations.isRevoked(credential);
  }

  /** See {@link RevocationCache#refresh}. */
  public void refreshRevocations() {
    revocations.refresh();
  }

  /**
   * Returns whether a user still has a right. A bot's rights can be revoked. Does not query the
   * database.
   */
  public boolean stillHasRight(UserId user, Right right) {
    AccountStatus status = revocations.statusOf(user);
    return status == null || status.rights().contains(right);
  }

  /** Returns an issuer of sign-in tickets that uses the same keys. */
  public SignInTickets tickets(TokenStore store) {
    return new SignInTickets(keys, store, clock);
  }

  /** Returns a signer with the same keys, for tokens that have their own {@code typ} header. */
  public StateSigner signer(String type) {
    return new StateSigner(keys, type);
  }

  /** Registers a listener for deactivated users. It is called on any thread and must not block. */
  public void onDeactivated(Consumer<UserId> listener) {
    revocations.onDeactivated(listener);
  }

  /** Like {@link #onDeactivated}, for users who may have become guests. */
  public void onBecameGuest(Consumer<UserId> listener) {
    revocations.onBecameGuest(listener);
  }

  /**
   * Returns whether a user is a guest now. Does not query the database.
   *
   * @param stored the value that was read from the database at any earlier time
   */
  public boolean isGuest(UserId user, boolean stored) {
    AccountStatus status = revocations.statusOf(user);
    return status == null ? stored : status.guest();
  }

  /** Returns whether a user is a user manager now. Does not query the database. */
  public boolean isUserManager(UserId user) {
    AccountStatus status = revocations.statusOf(user);
    return status != null && status.userManager();
  }

  /** Why a token is invalid. */
  public enum Reason {
    MALFORMED,
    BAD_SIGNATURE,
    EXPIRED,
    REVOKED
  }

  /** The result of verifying a token. */
  public sealed interface Verified {

    /**
     * @param deviceId null if the token is valid on any device
     * @param botRights the bot's rights, or null for a human user
     */
    record Valid(
        UserId userId,
        @Nullable DeviceId deviceId,
        Credential credential,
        boolean admin,
        Instant expiresAt,
        @Nullable Set<Right> botRights)
        implements Verified {

      /** Returns true for a human user, or for a bot that has the right. */
      public boolean hasRight(Right right) {
        return botRights == null || botRights.contains(right);
      }
    }

    record Invalid(Reason reason) implements Verified {}
  }
}
