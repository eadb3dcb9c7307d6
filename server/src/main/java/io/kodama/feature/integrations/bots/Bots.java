package io.kodama.feature.integrations.bots;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccessTokens.Reason;
import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Change;
import io.kodama.feature.integrations.bots.BotStore.Holder;
import io.kodama.feature.integrations.bots.BotStore.NewToken;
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
 * Accounts of programs, each with a token that lasts until another one takes its place; only its
 * hash is kept. Thread-safe; blocks.
 */
public final class Bots implements AccessTokens.TokenVerifier {

  private static final String PREFIX = "kdb_";
  private static final Duration BETWEEN_NOTES = Duration.ofHours(1);

  private final BotStore store;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public Bots(BotStore store, LongSupplier ids, InstantSource clock) {
    this.store = store;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * A new one.
   *
   * @param token told this once
   */
  public record Added(Bot bot, String token) {

    /** Without the token. */
    @Override
    public String toString() {
      return "Added[" + bot.userId() + "]";
    }
  }

  /** Nothing when the user name is taken. */
  public Optional<Added> add(String username, String displayName, Change bot, Actor actor) {
    Instant now = clock.instant();
    UserId user = new UserId(ids.getAsLong());
    String token = newToken();
    return store.add(new NewUser(user, username, displayName, null, now), bot, kept(token), actor)
        ? Optional.of(new Added(store.find(user).orElseThrow(), token))
        : Optional.empty();
  }

  private String newToken() {
    return PREFIX + secrets.newCode();
  }

  private NewToken kept(String token) {
    return new NewToken(ids.getAsLong(), Secrets.hash(token));
  }

  public List<Bot> list() {
    return store.list();
  }

  public Optional<Bot> find(UserId user) {
    return store.find(user);
  }

  /** Those that are members of a room. */
  public List<Bot> in(RoomId room) {
    return store.in(room);
  }

  /** What it is then; nothing when there is none like it. */
  public Optional<Bot> change(UserId user, Change change, Actor actor) {
    return store.change(user, change, actor, clock.instant()) ? store.find(user) : Optional.empty();
  }

  /**
   * Gives a bot another token; the one before ends at once.
   *
   * @param program with another secret; null where none is called
   */
  public Optional<String> renew(UserId user, @Nullable Program program, Actor actor) {
    String token = newToken();
    return store.renew(user, kept(token), program, actor, clock.instant())
        ? Optional.of(token)
        : Optional.empty();
  }

  public boolean remove(UserId user, Actor actor) {
    return store.remove(user, actor, clock.instant());
  }

  /** Whether a text may be a bot's token, and is no person's. */
  @Override
  public boolean handles(String text) {
    return text.startsWith(PREFIX);
  }

  /** Whose token this is. */
  @Override
  public Verified verify(String token) {
    Optional<Holder> found = store.holder(Secrets.hash(token));
    found.ifPresent(this::note);
    return found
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

  private void note(Holder bot) {
    Instant now = clock.instant();
    Instant last = bot.usedAt();
    if (last == null || last.plus(BETWEEN_NOTES).isBefore(now)) {
      store.use(bot.userId(), now);
    }
  }
}
