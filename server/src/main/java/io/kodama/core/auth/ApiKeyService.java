package io.kodama.core.auth;

import io.kodama.core.store.Right;
import io.kodama.core.store.TokenHash;
import io.kodama.core.user.TokenStore;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Manages the API keys of applications that embed chat. Only hashes are stored. Thread-safe. Blocks
 * on the store at most once every two seconds per key, so a revocation takes effect on all nodes
 * within two seconds.
 */
public final class ApiKeyService {

  /** The name shown for the key that is set in the configuration. */
  public static final String CONFIGURED_NAME = "configured";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");
  private static final Duration CACHE_TTL = Duration.ofSeconds(2);
  private static final int MAX_CACHE_SIZE = 1024;

  private final TokenStore store;
  private final Optional<String> configured;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();
  private final ConcurrentHashMap<TokenHash, CacheEntry> cache = new ConcurrentHashMap<>();

  public ApiKeyService(TokenStore store, Optional<String> configured, InstantSource clock) {
    this.store = store;
    this.configured = configured.map(key -> Secrets.hash(key).value());
    this.clock = clock;
  }

  /** Returns the active key that matches, or empty. */
  public Optional<VerifiedKey> verify(String key) {
    if (configured.isEmpty() && !key.startsWith(Secrets.API_KEY_PREFIX)) {
      return Optional.empty();
    }
    TokenHash hash = Secrets.hash(key);
    if (configured.isPresent()
        && MessageDigest.isEqual(
            configured.get().getBytes(StandardCharsets.US_ASCII),
            hash.value().getBytes(StandardCharsets.US_ASCII))) {
      return Optional.of(new VerifiedKey(0, CONFIGURED_NAME, EnumSet.allOf(Right.class)));
    }
    if (!key.startsWith(Secrets.API_KEY_PREFIX)) {
      return Optional.empty();
    }
    Instant now = clock.instant();
    CacheEntry cached = cache.get(hash);
    if (cached != null && now.isBefore(cached.expiresAt)) {
      return cached.holder;
    }
    Optional<VerifiedKey> holder =
        store
            .findApiKey(hash)
            .map(found -> new VerifiedKey(found.id(), found.name(), found.rights()));
    if (cache.size() >= MAX_CACHE_SIZE) {
      cache.clear();
    }
    cache.put(hash, new CacheEntry(holder, now.plus(CACHE_TTL)));
    return holder;
  }

  /**
   * A valid key and its rights.
   *
   * @param id 0 for the configured key
   */
  public record VerifiedKey(long id, String name, Set<Right> rights) {}

  /** Creates a key with all rights. The key is returned only here. */
  public CreationResult create(String name) {
    return create(name, EnumSet.allOf(Right.class));
  }

  /** Creates a key with the given rights. */
  public CreationResult create(String name, Set<Right> rights) {
    if (!NAME.matcher(name).matches() || name.equals(CONFIGURED_NAME)) {
      return new CreationResult.InvalidName();
    }
    boolean taken =
        store.listApiKeys().stream()
            .anyMatch(key -> key.name().equals(name) && key.revokedAt().isEmpty());
    if (taken) {
      return new CreationResult.NameTaken();
    }
    String key = secrets.newApiKey();
    store.addApiKey(name, Secrets.hash(key), rights, clock.instant());
    return new CreationResult.Created(key);
  }

  public List<TokenStore.ApiKey> list() {
    return store.listApiKeys();
  }

  /** Revokes the active key with this name. Returns false if there is none. */
  public boolean revoke(String name) {
    boolean revoked = store.revokeApiKey(name, clock.instant());
    cache.clear();
    return revoked;
  }

  /** The result of {@link #create}. */
  public sealed interface CreationResult {

    record Created(String key) implements CreationResult {

      /** Omits the key. */
      @Override
      public String toString() {
        return "Created[]";
      }
    }

    /** An active key already has this name. */
    record NameTaken() implements CreationResult {}

    /**
     * A name must have 1 to 64 characters from {@code A-Z a-z 0-9 . _ -} and must not be {@link
     * #CONFIGURED_NAME}.
     */
    record InvalidName() implements CreationResult {}
  }

  private record CacheEntry(Optional<VerifiedKey> holder, Instant expiresAt) {}
}
