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
 * What this server noted about somebody who is on the way in, signed and given to their browser to
 * bring back: however many begin to sign in, the server keeps nothing. A ticket is good for some
 * minutes, for one purpose, and once. A ticket with an owner also ends when that user's credentials
 * are revoked. Thread-safe; {@link #spend} and tickets with an owner block on the database.
 */
public final class Tickets {

  /** How long somebody may take for a step, with a page of somebody else in between. */
  public static final Duration LIFETIME = Duration.ofMinutes(10);

  private static final JOSEObjectType TYPE = new JOSEObjectType("kodama-ticket+jwt");
  private static final int MAX_CHARS = 16 * 1024;
  private static final String PURPOSE = "for";
  private static final String OWNER = "owner";
  private static final String EPOCH = "epoch";

  private final Signatures signatures;
  private final TokenStore store;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public Tickets(SigningKeys keys, TokenStore store, InstantSource clock) {
    this.signatures = new Signatures(keys, TYPE);
    this.store = store;
    this.clock = clock;
  }

  /** What a ticket is for; none can be used for anything else. */
  public enum Purpose {
    /** To come back from a company's provider. */
    PROVIDER,
    /** To act as whom a provider said somebody is. */
    IDENTITY,
    /** To go on after the password. */
    SECOND_STEP,
    /** To set an app up for that. */
    SETUP,
    /** To sign in with a passkey. */
    PASSKEY,
    /** To make one. */
    NEW_PASSKEY,
    /** To make one, and an account with it. */
    FIRST_PASSKEY
  }

  /**
   * @param claims texts, numbers, booleans and lists of them; whoever holds the ticket can read
   *     them
   */
  public String issue(Purpose purpose, Map<String, ?> claims) {
    Instant now = clock.instant();
    JWTClaimsSet.Builder all =
        new JWTClaimsSet.Builder()
            .claim(PURPOSE, purpose.name())
            .jwtID(secrets.newCode())
            .expirationTime(Date.from(now.plus(LIFETIME)));
    claims.forEach(all::claim);
    return signatures.sign(all.build());
  }

  /** Issues a ticket that ends when the owner's credentials are revoked. */
  public String issue(Purpose purpose, Map<String, ?> claims, UserId owner) {
    return issue(purpose, claims, owner, store.epochOf(owner));
  }

  /** The same with the credential epoch in which the owner was authenticated. */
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
        && store.epochOf(UserId.parse(owner).orElseThrow()) > epoch(claims);
  }

  /** What a good ticket says. Never throws for what a caller sends. */
  public Optional<Map<String, Object>> read(Purpose purpose, String ticket) {
    if (ticket.length() > MAX_CHARS) {
      return Optional.empty();
    }
    try {
      JWTClaimsSet claims = signatures.verify(ticket);
      Date expiry = claims.getExpirationTime();
      boolean good =
          purpose.name().equals(claims.getClaim(PURPOSE))
              && expiry != null
              && clock.instant().isBefore(expiry.toInstant())
              && !isRevoked(claims.getClaims());
      return good ? Optional.of(claims.getClaims()) : Optional.empty();
    } catch (JOSEException | ParseException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Something that only who holds the ticket can know, and that tells nothing of it.
   *
   * @param what a word for each use
   */
  public static String derived(String ticket, String what) {
    return Secrets.hash(what + ":" + ticket).value();
  }

  /** Uses a good ticket up; false when it was before. */
  public boolean spend(String ticket) {
    TokenHash hash = Secrets.hash(ticket);
    return store.spend(hash, clock.instant().plus(LIFETIME));
  }
}
