package io.kodama.auth;

import io.kodama.message.UserId;
import io.kodama.runtime.PeriodicTask;
import io.kodama.store.Standing;
import io.kodama.store.TokenStore;
import io.kodama.store.TokenStore.RevokedSignIn;
import io.kodama.store.UserStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where access tokens say something that is not true any more: their sign-in was revoked, their
 * user was deactivated, became administrator or is none now, or a bot has other rights. Tokens are
 * believed without any store being asked; so that such a change holds for them too, everywhere and
 * within a second, each process looks for new ones twice a second. While the store is away none are
 * found, and a token lasts until it expires.
 *
 * <p>Thread-safe; only {@link #start} makes a thread, a virtual one.
 */
public final class Revocations implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);
  private static final Duration PERIOD = Duration.ofMillis(500);

  /** More than servers' clocks differ. */
  private static final Duration OVERLAP = Duration.ofMinutes(2);

  private final Duration tokenLife;
  private final InstantSource clock;
  private final ConcurrentHashMap<Long, Instant> revoked = new ConcurrentHashMap<>();
  private volatile Set<UserId> shutOut = Set.of();
  private final ConcurrentHashMap<UserId, Standing> standings = new ConcurrentHashMap<>();
  private final List<Consumer<UserId>> listeners = new CopyOnWriteArrayList<>();
  private volatile @Nullable PeriodicTask looking;

  /**
   * @param tokenLife how long an access token of a sign-in is good
   */
  public Revocations(Duration tokenLife, InstantSource clock) {
    this.tokenLife = tokenLife;
    this.clock = clock;
  }

  /** Whether a sign-in was revoked; false for 0, which is none. */
  public boolean has(long signInId) {
    return !revoked.isEmpty() && revoked.containsKey(signInId);
  }

  /** Whether no token of a user is good, whatever it came of. */
  boolean has(UserId user) {
    return shutOut.contains(user);
  }

  /** What a user may do, where that has changed since they came; null where it never has. */
  @Nullable Standing standing(UserId user) {
    return standings.get(user);
  }

  /**
   * Holds from now on, here; elsewhere as soon as the others look. What was looked up a moment ago
   * does not displace what came since.
   */
  public void changed(Standing standing) {
    Standing before = standings.get(standing.userId());
    Standing holds =
        standings.merge(
            standing.userId(),
            standing,
            (known, told) -> told.since().isBefore(known.since()) ? known : told);
    if (holds.deactivated() && (before == null || !before.deactivated())) {
      listeners.forEach(listener -> listener.accept(standing.userId()));
    }
  }

  /** Hears of everybody who is deactivated from now on; on any thread, and must not block. */
  void onDeactivated(Consumer<UserId> listener) {
    listeners.add(listener);
  }

  /** Has no token of these users be good from now on, in the place of those named before. */
  public void shutOut(Collection<UserId> users) {
    shutOut = Set.copyOf(users);
  }

  /** Looks for them, and goes on to do so. */
  public void start(TokenStore tokens, UserStore users) {
    Look look = new Look(tokens, users);
    look.run();
    PeriodicTask again = new PeriodicTask("revocations", PERIOD, look);
    looking = again;
    again.startLater();
  }

  @Override
  public void close() {
    PeriodicTask running = looking;
    if (running != null) {
      running.close();
    }
  }

  /** One look after the other, each for what came since the one before. */
  private final class Look implements Runnable {

    private final TokenStore tokens;
    private final UserStore users;
    private Instant revokedUntil = clock.instant().minus(tokenLife);
    private Instant changedUntil = Instant.EPOCH.plus(OVERLAP);

    Look(TokenStore tokens, UserStore users) {
      this.tokens = tokens;
      this.users = users;
    }

    @Override
    public void run() {
      Instant now = clock.instant();
      try {
        for (RevokedSignIn signIn : tokens.revokedSince(revokedUntil.minus(OVERLAP))) {
          revoked.put(signIn.id(), signIn.revokedAt());
        }
        revokedUntil = now;
        Instant over = now.minus(tokenLife).minus(OVERLAP);
        revoked.values().removeIf(at -> at.isBefore(over));
        users.standingsSince(changedUntil.minus(OVERLAP)).forEach(Revocations.this::changed);
        changedUntil = now;
      } catch (RuntimeException e) {
        LOG.debug("what was revoked could not be read and is looked up again: {}", e.toString());
      }
    }
  }
}
