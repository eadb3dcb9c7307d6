package io.kodama.core.auth;

import io.kodama.core.store.AccountStatus;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Credential.Holder;
import io.kodama.core.user.ApiKeyStore;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.TokenStore.RevokedSession;
import io.kodama.core.user.UserStore;
import io.kodama.model.UserId;
import io.kodama.platform.db.ChangeLogReader;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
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
 * Decides whether a signed credential is still valid. It knows revoked sessions, tokens and API
 * keys, and the {@link AccountStatus} of every user whose status ever changed. Tokens are verified
 * without a database query, so each process follows the change log. While the database is
 * unavailable, no new revocations are found and a token lasts until it expires.
 *
 * <p>Thread-safe.
 */
public final class RevocationCache {

  private static final Logger LOG = LoggerFactory.getLogger(RevocationCache.class);
  private static final Job JOB =
      Job.delayed("token-revocations", Duration.ofMillis(500)).formerly("revocations");

  private static final String REVOCATIONS = "revocations";
  private static final String STATUSES = "account_statuses";

  /** A file link outlives the access token that requested it by up to this time. */
  private static final Duration LINK_LIFETIME = Duration.ofHours(2);

  /** How long a revoked session is remembered. */
  private final Duration retention;

  private final InstantSource clock;
  private final ConcurrentHashMap<Long, Instant> revoked = new ConcurrentHashMap<>();
  private volatile Set<UserId> blockedUsers = Set.of();
  private final ConcurrentHashMap<UserId, AccountStatus> statuses = new ConcurrentHashMap<>();
  private final List<Consumer<UserId>> listeners = new CopyOnWriteArrayList<>();
  private final List<Consumer<UserId>> guestListeners = new CopyOnWriteArrayList<>();
  private volatile Set<Long> revokedApiKeys = Set.of();
  private volatile @Nullable Poller poller;

  /**
   * @param tokenTtl the lifetime of a session's access token
   */
  public RevocationCache(Duration tokenTtl, InstantSource clock) {
    this.retention = tokenTtl.plus(LINK_LIFETIME);
    this.clock = clock;
  }

  /** Whether the credential, its owner, an issuer or its API key was revoked. Does not block. */
  public boolean isRevoked(Credential credential) {
    Holder owner = credential.owner();
    if (owner != null && !revoked.isEmpty() && revoked.containsKey(owner.id())) {
      return true;
    }
    return (credential.apiKeyId() != 0 && revokedApiKeys.contains(credential.apiKeyId()))
        || !credential.isAcceptedBy(statuses::get);
  }

  /** Whether all tokens of a user are rejected by {@link #blockedUsers}. */
  boolean isBlocked(UserId user) {
    return blockedUsers.contains(user);
  }

  /** Returns the user's account status, or null if it has never changed. */
  @Nullable AccountStatus statusOf(UserId user) {
    return statuses.get(user);
  }

  private void applyStatus(AccountStatus status) {
    AccountStatus before = statuses.put(status.userId(), status);
    if (status.guest() && (before == null || !before.guest())) {
      guestListeners.forEach(listener -> listener.accept(status.userId()));
    }
    if (status.deactivated() && (before == null || !before.deactivated())) {
      listeners.forEach(listener -> listener.accept(status.userId()));
    }
  }

  /**
   * Registers a listener for future deactivations. It is called on any thread and must not block.
   */
  void onDeactivated(Consumer<UserId> listener) {
    listeners.add(listener);
  }

  /** Like {@link #onDeactivated}, for users who may have become guests. */
  void onBecameGuest(Consumer<UserId> listener) {
    guestListeners.add(listener);
  }

  /** Rejects all tokens of these users, replacing the previous set. */
  public void setBlockedUsers(Collection<UserId> users) {
    blockedUsers = Set.copyOf(users);
  }

  /** Loads the revocations and starts polling for new ones. */
  public void start(TokenStore tokens, UserStore users, JobRunner jobs) {
    Poller started = new Poller(tokens, users);
    poller = started;
    refresh();
    jobs.onChange(JOB, tokens.database().commitMonitor().changes("credentials"), started::poll);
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
      LOG.warn("Failed to load token revocations, will retry: {}", e.toString());
    }
  }

  /**
   * Reads what changed since the previous poll. One poll runs at a time, so a stale status never
   * replaces a newer one.
   */
  private final class Poller {

    private final TokenStore tokens;
    private final UserStore users;
    private final ChangeLogReader log;

    Poller(TokenStore tokens, UserStore users) {
      this.tokens = tokens;
      this.users = users;
      this.log = new ChangeLogReader(tokens.database(), List.of(REVOCATIONS, STATUSES));
    }

    synchronized void poll() {
      log.read(
          changes -> {
            loadRevocations(changes); // A reactivation must not revive a revoked session.
            loadStatuses(changes);
          });
      revokedApiKeys = Set.copyOf(new ApiKeyStore(tokens.database()).listRevokedIds());
    }

    private void loadRevocations(ChangeLogReader.Batch changes) {
      Instant now = clock.instant();
      Instant cutoff = now.minus(retention);
      revoked.values().removeIf(at -> at.isBefore(cutoff));
      List<RevokedSession> found =
          changes.isReset()
              ? tokens.listRevokedSince(cutoff)
              : tokens.findRevoked(
                  changes.of(REVOCATIONS).map(ChangeLogReader.Entry::value).toList());
      for (RevokedSession session : found) {
        revoked.put(session.id(), session.revokedAt().isAfter(now) ? session.revokedAt() : now);
      }
    }

    private void loadStatuses(ChangeLogReader.Batch changes) {
      List<UserId> changed =
          changes.of(STATUSES).map(ChangeLogReader.Entry::user).distinct().toList();
      if (changes.isReset()) {
        users.listChangedStatuses().forEach(RevocationCache.this::applyStatus);
      } else if (!changed.isEmpty()) {
        users.findStatuses(changed).forEach(RevocationCache.this::applyStatus);
      }
    }
  }
}
