package io.kodama.feature.mcp;

import io.kodama.core.auth.RevocationCache;
import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.feature.mcp.McpTokenStore.McpToken;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Manages the MCP clients that users have authorized. Each has a separate, revocable token that is
 * valid only for the MCP endpoint. Only its hash is stored. Thread-safe and blocking.
 */
public final class McpClientService {

  private static final String PREFIX = "kda_";
  private static final Duration USAGE_UPDATE_INTERVAL = Duration.ofHours(1);

  private final McpTokenStore store;
  private final RevocationCache revocations;
  private final Predicate<UserId> permitted;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public McpClientService(
      McpTokenStore store,
      RevocationCache revocations,
      Predicate<UserId> permitted,
      LongSupplier ids,
      InstantSource clock) {
    this.store = store;
    this.revocations = revocations;
    this.permitted = permitted;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * A new MCP client.
   *
   * @param token returned only once
   */
  public record Created(McpToken assistant, String token) {}

  /**
   * Creates a token that is revoked with the administrator or API key behind the actor's
   * credential.
   *
   * @param expiresAt null if it does not expire
   * @return empty if the user already has {@link McpTokenStore#MAX_TOKENS_PER_USER}
   */
  public Optional<Created> create(
      UserId user, String name, @Nullable Instant expiresAt, Actor actor) {
    McpToken client = prepare(user, name, expiresAt, actor);
    String token = PREFIX + secrets.newCode();
    return store.add(client, Secrets.hash(token), actor)
        ? Optional.of(new Created(client, token))
        : Optional.empty();
  }

  /** Deletes the user's invalid tokens, and returns a new one that is not stored yet. */
  McpToken prepare(UserId user, String name, @Nullable Instant expiresAt, Actor actor) {
    for (McpToken old : store.list(user)) {
      if (!isValid(old)) {
        revoke(old.id(), user, actor); // must not count towards the limit
      }
    }
    Credential issuer = actor.credential().withOwner(null);
    return new McpToken(
        ids.getAsLong(),
        user,
        name,
        clock.instant(),
        null,
        issuer,
        expiresAt,
        McpScope.WRITE,
        null);
  }

  public List<McpToken> list(UserId user) {
    return store.list(user).stream().filter(this::isValid).toList();
  }

  boolean isValid(McpToken client) {
    Instant expiresAt = client.expiresAt();
    return (expiresAt == null || clock.instant().isBefore(expiresAt))
        && !revocations.isRevoked(client.issuer());
  }

  /** Whether a valid token is unusable for as long as its user may not connect assistants. */
  boolean isSuspended(McpToken client) {
    return !permitted.test(client.userId());
  }

  public boolean revoke(long id, UserId user, Actor actor) {
    return store.revoke(id, user, null, actor, clock.instant());
  }

  /** Revokes a token, and records the reason in the audit log. */
  void revoke(McpToken token, String reason, Actor actor) {
    store.revoke(
        token.id(), token.userId(), token.auditDetail() + ": " + reason, actor, clock.instant());
  }

  /** Finds a valid token that was created with {@link #create}. */
  public Optional<McpToken> verify(String token) {
    if (!token.startsWith(PREFIX)) {
      return Optional.empty();
    }
    Optional<McpToken> found = store.find(Secrets.hash(token)).filter(this::isValid);
    found.ifPresent(this::recordUse);
    return found;
  }

  void recordUse(McpToken client) {
    Instant now = clock.instant();
    Instant last = client.usedAt();
    if (last == null || last.plus(USAGE_UPDATE_INTERVAL).isBefore(now)) {
      store.recordUse(client.id(), now);
    }
  }
}
