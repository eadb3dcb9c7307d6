package io.kodama.feature.integrations.bots;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccessTokens.Reason;
import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.NewToken;
import io.kodama.feature.integrations.bots.BotStore.TokenOwner;
import io.kodama.feature.integrations.bots.BotStore.Update;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages bot accounts. Each has a token that is valid until it is rotated. Only its hash is
 * stored. Thread-safe and blocking.
 */
public final class BotService implements AccessTokens.TokenVerifier {

  private static final String PREFIX = Secrets.BOT_TOKEN_PREFIX;
  private static final Duration USAGE_UPDATE_INTERVAL = Duration.ofHours(1);

  private final BotStore store;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public BotService(BotStore store, LongSupplier ids, InstantSource clock) {
    this.store = store;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * A new bot.
   *
   * @param token returned only once
   */
  public record Created(Bot bot, String token) {

    /** Omits the token. */
    @Override
    public String toString() {
      return "Created[" + bot.userId() + "]";
    }
  }

  /** Creates a bot. Returns empty if the username is taken. */
  public Optional<Created> create(String username, String displayName, Update bot, Actor actor) {
    Instant now = clock.instant();
    UserId user = new UserId(ids.getAsLong());
    String token = newToken();
    return store.create(
            new NewUser(user, username, displayName, null, now), bot, toStoredToken(token), actor)
        ? Optional.of(new Created(store.find(user).orElseThrow(), token))
        : Optional.empty();
  }

  private String newToken() {
    return PREFIX + secrets.newCode();
  }

  private NewToken toStoredToken(String token) {
    return new NewToken(ids.getAsLong(), Secrets.hash(token));
  }

  public List<Bot> list() {
    return store.list();
  }

  /** Returns the bots that have shortcuts or global commands. */
  public List<Bot> listGlobal() {
    return store.listGlobal();
  }

  public Optional<Bot> find(UserId user) {
    return store.find(user);
  }

  /** Returns the bots that are members of a room. */
  public List<Bot> listInRoom(RoomId room) {
    return store.listInRoom(room);
  }

  /** Updates a bot and returns it, or returns empty if it does not exist. */
  public Optional<Bot> update(UserId user, Update change, Actor actor) {
    return store.update(user, change, actor, clock.instant()) ? store.find(user) : Optional.empty();
  }

  /** Switches a bot without a URL to the Slack protocol. Returns whether the bot changed. */
  public boolean useSocketMode(UserId user, Actor actor) {
    return store.useSocketMode(user, actor, clock.instant());
  }

  /**
   * Issues a new token and immediately revokes the previous one.
   *
   * @param endpoint the endpoint with a new secret, or null if the bot has none
   */
  public Optional<String> rotateToken(
      UserId user, @Nullable CallbackEndpoint endpoint, Actor actor) {
    String token = newToken();
    return store.rotateToken(user, toStoredToken(token), endpoint, actor, clock.instant())
        ? Optional.of(token)
        : Optional.empty();
  }

  public boolean delete(UserId user, Actor actor) {
    return store.delete(user, actor, clock.instant());
  }

  /** Returns whether the text has the prefix of a bot token. */
  @Override
  public boolean handles(String text) {
    return text.startsWith(PREFIX);
  }

  /** Returns the bot of a valid token with its current rights. Nothing is cached. */
  public Optional<TokenOwner> authenticate(String token) {
    Optional<TokenOwner> found = store.findByToken(Secrets.hash(token));
    found.ifPresent(this::recordUse);
    return found;
  }

  /** Returns whether a text is the bot's valid token. This does not count as a use. */
  boolean isTokenOf(UserId bot, String token) {
    return store
        .findByToken(Secrets.hash(token))
        .filter(owner -> owner.userId().equals(bot))
        .isPresent();
  }

  /** Returns the ID of the bot's valid token, or empty if it has none or is deactivated. */
  public Optional<Long> findTokenId(UserId user) {
    return store.findTokenId(user);
  }

  /** Verifies a bot token. */
  @Override
  public Verified verify(String token) {
    return authenticate(token)
        .<Verified>map(
            bot ->
                new Verified.Valid(
                    bot.userId(),
                    null,
                    Credential.ofSession(bot.userId(), bot.tokenId()),
                    false,
                    Instant.MAX,
                    bot.rights()))
        .orElseGet(() -> new Verified.Invalid(Reason.REVOKED));
  }

  private void recordUse(TokenOwner bot) {
    Instant now = clock.instant();
    Instant last = bot.usedAt();
    if (last == null || last.plus(USAGE_UPDATE_INTERVAL).isBefore(now)) {
      store.recordUse(bot.userId(), now);
    }
  }
}
