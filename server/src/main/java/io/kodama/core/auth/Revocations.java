package io.kodama.core.auth;

import io.kodama.core.store.Credential;
import io.kodama.core.store.Credential.Holder;
import io.kodama.core.store.Standing;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.TokenStore.RevokedSignIn;
import io.kodama.core.user.UserStore;
import io.kodama.model.UserId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a signed credential is still valid. It knows revoked sessions, tokens and API
 * keys, and the {@link Standing} of every user whose status ever changed. Tokens are verified
 * without a database query, so each process polls for changes twice a second. While the database is
 * unavailable, no new revocations are found and a token lasts until it expires.
 *
 * <p>Thread-safe; only {@link #start} creates a thread, a virtual one.
 */
public final class Revocations implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);
  private static final Duration PERIOD = Duration.ofMillis(500);

  /** Exceeds the clock skew between servers. */
  private static final Duration OVERLAP = Duration.ofMinutes(2);

  /** A file link outlives the access token that requested it by up to this time. */
  private static final Duration LINK_LIFE = Duration.ofHours(2);

  /** How long a revoked session is remembered. */
  private final Duration retention;

  private final InstantSource clock;
  private final ConcurrentHashMap<Long, Instant> revoked = new ConcurrentHashMap<>();
  private volatile Set<UserId> shutOut = Set.of();
  private final ConcurrentHashMap<UserId, Standing> standings = new ConcurrentHashMap<>();
  private final List<Consumer<UserId>> listeners = new CopyOnWriteArrayList<>();
  private volatile Set<Long> revokedApiKeys = Set.of();
  private volatile @Nullable Poller poller;
  private volatile @Nullable PeriodicTask polling;

  /**
   * @param tokenLife the lifetime of a session's access token
   */
  public Revocations(Duration tokenLife, InstantSource clock) {
    this.retention = tokenLife.compareTo(LINK_LIFE) > 0 ? tokenLife : LINK_LIFE;
    this.clock = clock;
  }

  /** Whether the credential, its owner, an issuer or its API key was revoked. Does not block. */
  public boolean isRevoked(Credential credential) {
    Holder owner = credential.owner();
    if (owner != null && !revoked.isEmpty() && revoked.containsKey(owner.id())) {
      return true;
    }
    return (credential.apiKeyId() != 0 && revokedApiKeys.contains(credential.apiKeyId()))
        || !credential.isAcceptedBy(standings::get);
  }

  /** Whether all tokens of a user are rejected by {@link #shutOut}. */
  boolean has(UserId user) {
    return shutOut.contains(user);
  }

  /** Returns the user's account status, or null if it has never changed. */
  @Nullable Standing standing(UserId user) {
    return standings.get(user);
  }

  /**
   * Applies a status in this process immediately. Other processes apply it at their next poll. A
   * stale status never replaces a newer one.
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

  /**
   * Registers a listener for future deactivations. It is called on any thread and must not block.
   */
  void onDeactivated(Consumer<UserId> listener) {
    listeners.add(listener);
  }

  /** Rejects all tokens of these users, replacing the previous set. */
  public void shutOut(Collection<UserId> users) {
    shutOut = Set.copyOf(users);
  }

  /** Loads the revocations and starts polling for new ones. */
  public void start(TokenStore tokens, UserStore users) {
    Poller started = new Poller(tokens, users);
    poller = started;
    refresh();
    PeriodicTask task = new PeriodicTask("revocations", PERIOD, started::poll);
    polling = task;
    task.startLater();
  }

  /**
   * Polls now, so that a revocation is in effect in this process before its request completes.
   * Blocks. If the database is unavailable, the next periodic poll finds the revocation.
   */
  public void refresh() {
    Poller started = poller;
    try {
      if (started != null) {
        started.poll();
      }
    } catch (StoreUnavailableException e) {
      LOG.warn("revocations could not be loaded and will be retried: {}", e.toString());
    }
  }

  @Override
  public void close() {
    PeriodicTask running = polling;
    if (running != null) {
      running.close();
    }
  }

  /** Reads what changed since the previous poll. One poll runs at a time. */
  private final class Poller {

    private final TokenStore tokens;
    private final UserStore users;
    private Instant revokedUntil = clock.instant().minus(retention);
    private Instant changedUntil = Instant.EPOCH.plus(OVERLAP);

    Poller(TokenStore tokens, UserStore users) {
      this.tokens = tokens;
      this.users = users;
    }

    synchronized void poll() {
      Instant now = clock.instant();
      for (RevokedSignIn signIn : tokens.revokedSince(revokedUntil.minus(OVERLAP))) {
        revoked.put(signIn.id(), signIn.revokedAt());
      }
      revokedUntil = now;
      Instant over = now.minus(retention).minus(OVERLAP);
      revoked.values().removeIf(at -> at.isBefore(over));
      users.standingsSince(changedUntil.minus(OVERLAP)).forEach(Revocations.this::changed);
      changedUntil = now;
      revokedApiKeys =
          tokens.apiKeys().stream()
              .filter(key -> key.revokedAt().isPresent())
              .map(TokenStore.ApiKey::id)
              .collect(Collectors.toUnmodifiableSet());
    }
  }
}
