package io.kodama.feature.signin.session;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.store.AccountStatus;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Credential.Holder;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.session.CredentialStore.Entry;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Issues access tokens for administrators and API keys, and lists and revokes a user's credentials.
 * A revocation is in effect in this process when the call returns, and in all others within a
 * second. Thread-safe; blocks.
 */
public final class CredentialRegistry {

  /** Bounds the size of a token that was obtained through a chain of administrators' tokens. */
  private static final int MAX_ISSUERS = 4;

  private final UserStore users;
  private final TokenStore tokens;
  private final CredentialStore store;
  private final AccessTokens accessTokens;
  private final Duration shortLived;
  private final LongSupplier ids;
  private final InstantSource clock;

  /**
   * @param shortLived tokens of an API key that expire within this time are not recorded, because
   *     an application requests one for every page view
   */
  public CredentialRegistry(
      ChatDatabase database,
      AccessTokens accessTokens,
      Duration shortLived,
      LongSupplier ids,
      InstantSource clock) {
    this.users = new UserStore(database);
    this.tokens = new TokenStore(database);
    this.store = new CredentialStore(database);
    this.accessTokens = accessTokens;
    this.shortLived = shortLived;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * Signs access tokens on all cores, in the order given. The token of a deactivated user never
   * becomes valid, because reactivation starts a new epoch.
   */
  public IssueResult issue(List<UserId> userIds, Duration ttl, Actor actor) {
    if (actor.credential().issuers().size() >= MAX_ISSUERS) {
      return new IssueResult.ChainTooLong();
    }
    Map<UserId, AccountStatus> found = new HashMap<>();
    users.findStatuses(userIds).forEach(user -> found.put(user.userId(), user));
    List<UserId> inactive =
        found.values().stream()
            .filter(AccountStatus::deactivated)
            .map(AccountStatus::userId)
            .toList();
    if (!inactive.isEmpty()) {
      users.findAll(inactive).stream()
          .filter(User::isDeleted)
          .map(User::userId)
          .forEach(found::remove);
    }
    List<UserId> unknown = userIds.stream().filter(id -> !found.containsKey(id)).toList();
    if (!unknown.isEmpty()) {
      return new IssueResult.UnknownUsers(unknown);
    }
    UserId issuer = actor.userId();
    long issuerEpoch = issuer == null ? 0 : tokens.getEpoch(issuer);
    List<Credential> credentials =
        userIds.stream()
            .map(
                id ->
                    new Holder(id, Objects.requireNonNull(found.get(id)).epoch(), ids.getAsLong()))
            .map(
                owner ->
                    actor.credential().delegatedTo(owner.userId(), issuerEpoch).withOwner(owner))
            .toList();
    List<Token> signed =
        credentials.parallelStream().map(credential -> sign(credential, found, ttl)).toList();
    if (issuer != null || ttl.compareTo(shortLived) > 0) {
      Instant now = clock.instant();
      store.addAccessTokens(credentials, now.plus(ttl), actor, now);
    }
    return new IssueResult.Issued(signed);
  }

  private Token sign(Credential credential, Map<UserId, AccountStatus> statuses, Duration ttl) {
    AccountStatus user = Objects.requireNonNull(statuses.get(credential.users().getFirst()));
    return new Token(user.userId(), accessTokens.issue(user, credential, ttl));
  }

  /** A page of the user's valid credentials. It can be short even if another page follows. */
  public Slice<Entry> list(UserId user, @Nullable String cursor, int limit) {
    Slice<Entry> page = store.list(user, cursor, limit, clock.instant());
    return new Slice<>(
        page.items().stream().filter(entry -> !accessTokens.isRevoked(entry.issuer())).toList(),
        page.nextCursor());
  }

  /** See {@link CredentialStore#find}. */
  public Optional<Entry> find(UserId user, long id) {
    return store.find(user, id, clock.instant());
  }

  /** See {@link CredentialStore#revoke}. */
  public void revoke(UserId user, long id, Actor actor) {
    store.revoke(user, id, actor, clock.instant());
    accessTokens.refreshRevocations();
  }

  /** See {@link CredentialStore#revokeAll}. */
  public void revokeAll(UserId user, Credential kept, Actor actor) {
    store.revokeAll(user, kept, actor, clock.instant());
    accessTokens.refreshRevocations();
  }

  /** An access token and its user. */
  public record Token(UserId userId, String accessToken) {

    /** Omits the token. */
    @Override
    public String toString() {
      return "Token[" + userId + "]";
    }
  }

  /** The result of {@link #issue}. */
  public sealed interface IssueResult {
    record Issued(List<Token> tokens) implements IssueResult {}

    record UnknownUsers(List<UserId> users) implements IssueResult {}

    /** The caller's own token was passed on through too many administrators. */
    record ChainTooLong() implements IssueResult {}
  }
}
