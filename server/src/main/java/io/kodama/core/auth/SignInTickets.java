package io.kodama.core.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jwt.JWTClaimsSet;
import io.kodama.core.store.TokenHash;
import io.kodama.core.user.TokenStore;
import io.kodama.model.UserId;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Signed state of a sign-in in progress, which the browser holds and returns, so that the server
 * stores nothing for unfinished sign-ins. A ticket is valid for a few minutes, for one purpose and
 * for one use. A ticket with an owner is also revoked with that user's credentials. Thread-safe;
 * {@link #consume} and tickets with an owner block on the database.
 */
public final class SignInTickets {

  /** The time allowed for one step, including a visit to a third-party page. */
  public static final Duration LIFETIME = Duration.ofMinutes(10);

  private static final JOSEObjectType TYPE = new JOSEObjectType("kodama-ticket+jwt");
  private static final int MAX_TICKET_LENGTH = 16 * 1024;
  private static final String PURPOSE = "for";
  private static final String OWNER = "owner";
  private static final String EPOCH = "epoch";

  private final TokenSigner signer;
  private final TokenStore store;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public SignInTickets(SigningKeys keys, TokenStore store, InstantSource clock) {
    this.signer = new TokenSigner(keys, TYPE);
    this.store = store;
    this.clock = clock;
  }

  /** The only purpose for which a ticket is valid. */
  public enum Purpose {
    /** Returning from an identity provider. */
    PROVIDER,
    /** Proving an identity asserted by an identity provider. */
    IDENTITY,
    /** Continuing with a two-factor code after the password. */
    SECOND_STEP,
    /** Completing a password reset with a two-factor code. */
    RESET,
    /** Enrolling an authenticator app. */
    SETUP,
    /** Adding the second factor that the sign-in policy requires, after the password. */
    ENROLLMENT,
    /** Signing in with a passkey. */
    PASSKEY,
    /** Adding a passkey. */
    NEW_PASSKEY,
    /** Registering an account with a passkey. */
    FIRST_PASSKEY
  }

  /**
   * Issues a ticket.
   *
   * @param claims strings, numbers, booleans and lists of them; readable by the ticket's holder
   */
  public String issue(Purpose purpose, Map<String, ?> claims) {
    Instant now = clock.instant();
    JWTClaimsSet.Builder all =
        new JWTClaimsSet.Builder()
            .claim(PURPOSE, purpose.name())
            .jwtID(secrets.newCode())
            .expirationTime(Date.from(now.plus(LIFETIME)));
    claims.forEach(all::claim);
    return signer.sign(all.build());
  }

  /** Issues a ticket that is revoked with the owner's credentials. */
  public String issue(Purpose purpose, Map<String, ?> claims, UserId owner) {
    return issue(purpose, claims, owner, store.getEpoch(owner));
  }

  /** Issues an owned ticket with the credential epoch in which the owner was authenticated. */
  public String issue(Purpose purpose, Map<String, ?> claims, UserId owner, long epoch) {
    Map<String, Object> owned = new HashMap<>(claims);
    owned.put(OWNER, owner.toString());
    owned.put(EPOCH, epoch);
    return issue(purpose, owned);
  }

  /** The owner's credential epoch in the claims of a ticket; 0 if it has no owner. */
  public static long epoch(Map<String, Object> claims) {
    return claims.get(EPOCH) instanceof Number epoch ? epoch.longValue() : 0;
  }

  private boolean isRevoked(Map<String, Object> claims) {
    return claims.get(OWNER) instanceof String owner
        && store.getEpoch(UserId.parse(owner).orElseThrow()) > epoch(claims);
  }

  /** Returns the claims of a valid ticket. Never throws for invalid input. */
  public Optional<Map<String, Object>> read(Purpose purpose, String ticket) {
    if (ticket.length() > MAX_TICKET_LENGTH) {
      return Optional.empty();
    }
    try {
      JWTClaimsSet claims = signer.verify(ticket);
      Date expiry = claims.getExpirationTime();
      boolean valid =
          purpose.name().equals(claims.getClaim(PURPOSE))
              && expiry != null
              && clock.instant().isBefore(expiry.toInstant())
              && !isRevoked(claims.getClaims());
      return valid ? Optional.of(claims.getClaims()) : Optional.empty();
    } catch (JOSEException | ParseException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Derives a value that only the ticket's holder can compute and that does not reveal the ticket.
   *
   * @param label a distinct label for each use
   */
  public static String derive(String ticket, String label) {
    return Secrets.hash(label + ":" + ticket).value();
  }

  /** Consumes a valid ticket. Returns false if it was already used. */
  public boolean consume(String ticket) {
    TokenHash hash = Secrets.hash(ticket);
    return store.consumeTicket(hash, clock.instant().plus(LIFETIME));
  }
}
