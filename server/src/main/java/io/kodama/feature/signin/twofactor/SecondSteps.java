package io.kodama.feature.signin.twofactor;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.Origin;
import io.kodama.core.auth.Secrets;
import io.kodama.core.auth.Tickets;
import io.kodama.core.auth.Tickets.Purpose;
import io.kodama.core.store.Actor;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.session.Grant;
import io.kodama.feature.signin.session.SignIns;
import io.kodama.feature.signin.twofactor.SecondStepStore.SecondStep;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.config.AuthConfig;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Optional two-factor authentication with a TOTP code from an authenticator app, or with one of ten
 * recovery codes. Each code is valid once. Thread-safe and blocking; call only on virtual threads.
 */
public final class SecondSteps {

  private static final int RECOVERY_CODES = 10;
  private static final String USER = "user";
  private static final String DEVICE = "device";
  private static final String SECRET = "secret";

  private final SecondStepStore store;
  private final UserStore users;
  private final SignIns signIns;
  private final Tickets tickets;
  private final InstantSource clock;
  private final Totp totp = new Totp();
  private final Secrets secrets = new Secrets();

  public SecondSteps(
      PostgresDatabase database,
      AccessTokens accessTokens,
      AuthConfig config,
      LongSupplier ids,
      InstantSource clock) {
    TokenStore tokens = new TokenStore(database);
    this.store = new SecondStepStore(database);
    this.users = new UserStore(database);
    this.tickets = accessTokens.tickets(tokens);
    this.signIns = new SignIns(users, tokens, accessTokens, config, ids, clock);
    this.clock = clock;
  }

  /** Returns the user's enrollment, or empty if two-factor authentication is disabled. */
  public Optional<SecondStep> of(UserId user) {
    return store.find(user);
  }

  /**
   * Returns a ticket for a user who entered the correct password, or empty if no second factor is
   * required.
   */
  public Optional<String> ask(User user, @Nullable DeviceId device, long epoch) {
    if (store.find(user.userId()).isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> claims = new HashMap<>();
    claims.put(USER, user.userId().toString());
    if (device != null) {
      claims.put(DEVICE, device.value());
    }
    return Optional.of(tickets.issue(Purpose.SECOND_STEP, claims, user.userId(), epoch));
  }

  /**
   * Returns the pending sign-in for a ticket from {@link #ask}, or empty if the ticket is invalid.
   */
  public Optional<Waiting> waiting(String ticket) {
    return tickets
        .read(Purpose.SECOND_STEP, ticket)
        .flatMap(
            claims ->
                UserId.parse(String.valueOf(claims.get(USER)))
                    .flatMap(users::find)
                    .map(
                        user ->
                            new Waiting(
                                user,
                                claims.get(DEVICE) instanceof String device
                                    ? new DeviceId(device)
                                    : null,
                                Tickets.epoch(claims))));
  }

  /** Completes a sign-in. Returns empty if the code is wrong or the user is deactivated. */
  public Optional<Grant> signIn(String ticket, Waiting waiting, String code, Origin origin) {
    User user = waiting.user();
    Actor by = new Actor(user.userId(), null, origin.network());
    return isGood(user.userId(), code, by) && tickets.spend(ticket)
        ? signIns.begin(user, origin, waiting.epoch())
        : Optional.empty();
  }

  private boolean isGood(UserId user, String typed, Actor by) {
    String code = Secrets.recoveryCode(typed);
    Optional<SecondStep> second = store.find(user);
    if (second.isEmpty()) {
      return false;
    }
    OptionalLong step = totp.stepOf(code, second.get().secret(), clock.instant());
    return step.isPresent()
        ? store.useCode(user, step.getAsLong())
        : store.useRecoveryCode(user, hash(user, code), by, clock.instant());
  }

  /** Includes the user id, so that an attacker cannot search all users' codes at once. */
  private static TokenHash hash(UserId user, String code) {
    return Secrets.hash(user + ":" + code);
  }

  /**
   * Starts enrollment. Codes are not required until the user has confirmed one from the app.
   *
   * @param server the account's issuer name in the app
   */
  public Setup prepare(User user, String server) {
    String secret = totp.newSecret();
    return new Setup(
        secret,
        Totp.address(server, user.username(), secret),
        tickets.issue(
            Purpose.SETUP, Map.of(USER, user.userId().toString(), SECRET, secret), user.userId()));
  }

  /**
   * Enables two-factor authentication and returns the recovery codes, or returns empty if the code
   * is wrong.
   */
  public Optional<List<String>> turnOn(UserId user, String ticket, String code, Actor by) {
    Map<String, Object> claims = tickets.read(Purpose.SETUP, ticket).orElse(Map.of());
    if (!user.toString().equals(claims.get(USER))) {
      return Optional.empty();
    }
    String secret = String.valueOf(claims.get(SECRET));
    Instant now = clock.instant();
    OptionalLong step = totp.stepOf(code.replaceAll("\\s", ""), secret, now);
    if (step.isEmpty() || !tickets.spend(ticket)) {
      return Optional.empty();
    }
    List<String> recovery =
        Stream.generate(secrets::newRecoveryCode).limit(RECOVERY_CODES).toList();
    List<TokenHash> hashes =
        recovery.stream().map(one -> hash(user, one.replace("-", ""))).toList();
    store.turnOn(user, secret, step.getAsLong(), hashes, by, now);
    return Optional.of(recovery);
  }

  /** Disables two-factor authentication. Returns false if it was not enabled. */
  public boolean turnOff(UserId user, Actor by) {
    return store.turnOff(user, by, clock.instant());
  }

  /** The user who entered the password, on which device, and in which credential epoch. */
  public record Waiting(User user, @Nullable DeviceId device, long epoch) {}

  /**
   * @param secret for manual entry
   * @param url for a QR code
   */
  public record Setup(String secret, String url, String ticket) {

    /** Omits the secrets. */
    @Override
    public String toString() {
      return "Setup[]";
    }
  }
}
