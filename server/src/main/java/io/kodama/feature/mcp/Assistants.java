package io.kodama.feature.mcp;

import io.kodama.core.auth.Revocations;
import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.feature.mcp.AssistantStore.Assistant;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages the MCP clients that users have authorized. Each has a separate, revocable token that is
 * valid only for the MCP endpoint. Only its hash is stored. Thread-safe and blocking.
 */
public final class Assistants {

  private static final String PREFIX = "kda_";
  private static final Duration BETWEEN_NOTES = Duration.ofHours(1);

  private final AssistantStore store;
  private final Revocations revocations;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public Assistants(
      AssistantStore store, Revocations revocations, LongSupplier ids, InstantSource clock) {
    this.store = store;
    this.revocations = revocations;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * A new MCP client.
   *
   * @param token returned only once
   */
  public record Added(Assistant assistant, String token) {}

  /**
   * Creates a token that is revoked with the administrator or API key behind the actor's
   * credential.
   *
   * @param expiresAt null if it does not expire
   * @return empty if the user already has {@link AssistantStore#MOST}
   */
  public Optional<Added> add(UserId user, String name, @Nullable Instant expiresAt, Actor actor) {
    for (Assistant old : store.list(user)) {
      if (!isValid(old)) {
        remove(old.id(), user, actor); // must not count towards the limit
      }
    }
    Credential issuer = actor.credential().withOwner(null);
    Assistant assistant =
        new Assistant(ids.getAsLong(), user, name, clock.instant(), null, issuer, expiresAt);
    String token = PREFIX + secrets.newCode();
    return store.add(assistant, Secrets.hash(token), actor)
        ? Optional.of(new Added(assistant, token))
        : Optional.empty();
  }

  public List<Assistant> list(UserId user) {
    return store.list(user).stream().filter(this::isValid).toList();
  }

  private boolean isValid(Assistant assistant) {
    Instant expiresAt = assistant.expiresAt();
    return (expiresAt == null || clock.instant().isBefore(expiresAt))
        && !revocations.isRevoked(assistant.issuer());
  }

  public boolean remove(long id, UserId user, Actor actor) {
    return store.remove(id, user, actor, clock.instant());
  }

  /** Returns the user on whose behalf the token acts. */
  public Optional<UserId> verify(String token) {
    if (!token.startsWith(PREFIX)) {
      return Optional.empty();
    }
    Optional<Assistant> found = store.find(Secrets.hash(token)).filter(this::isValid);
    found.ifPresent(this::note);
    return found.map(Assistant::userId);
  }

  private void note(Assistant assistant) {
    Instant now = clock.instant();
    Instant last = assistant.usedAt();
    if (last == null || last.plus(BETWEEN_NOTES).isBefore(now)) {
      store.use(assistant.id(), now);
    }
  }
}
