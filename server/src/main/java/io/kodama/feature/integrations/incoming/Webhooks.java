package io.kodama.feature.integrations.incoming;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.integrations.bots.Program;
import io.kodama.feature.integrations.incoming.WebhookStore.Webhook;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages incoming webhooks. A webhook's URL permits only posting to its room. Only the hash of the
 * URL's secret is stored. Thread-safe and blocking.
 */
public final class Webhooks {

  /**
   * Maximum number of sender names per webhook. Further names post under the webhook's own name.
   */
  private static final int MOST_WRITERS = 20;

  /** Leaves room for a hyphen and an id. */
  private static final int LONGEST_USERNAME = 40;

  private static final int LONGEST_NAME = 64;
  private static final Duration BETWEEN_NOTES = Duration.ofHours(1);

  private final WebhookStore store;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public Webhooks(WebhookStore store, LongSupplier ids, InstantSource clock) {
    this.store = store;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * A new webhook.
   *
   * @param secret returned only once
   */
  public record Made(Webhook webhook, String secret) {}

  /**
   * Creates a webhook. Returns empty if the room already has {@link WebhookStore#MOST}.
   *
   * @param program the callback for button presses, or null
   */
  public Optional<Made> make(
      RoomId room, String name, @Nullable Program program, UserId by, Actor actor) {
    Webhook webhook = new Webhook(ids.getAsLong(), room, name, by, clock.instant(), null, program);
    String secret = secrets.newCode();
    return store.add(webhook, Secrets.hash(secret), actor)
        ? Optional.of(new Made(webhook, secret))
        : Optional.empty();
  }

  public List<Webhook> list(RoomId room) {
    return store.list(room);
  }

  /** Finds a webhook by its secret and records the use. */
  public Optional<Webhook> find(String secret) {
    Optional<Webhook> found = store.find(Secrets.hash(secret));
    found.ifPresent(this::note);
    return found;
  }

  /** Finds the webhook that posts through an account. */
  public Optional<Webhook> ofWriter(UserId user) {
    return store.ofWriter(user);
  }

  private void note(Webhook webhook) {
    Instant now = clock.instant();
    Instant last = webhook.usedAt();
    if (last == null || last.plus(BETWEEN_NOTES).isBefore(now)) {
      store.use(webhook.id(), now);
    }
  }

  /**
   * Deletes a webhook.
   *
   * @return its sender accounts, or empty if the room has no such webhook
   */
  public Optional<List<UserId>> end(long id, RoomId room, Actor actor) {
    List<UserId> writers = List.copyOf(store.writers(id).values());
    return store.remove(id, room, actor, clock.instant()) ? Optional.of(writers) : Optional.empty();
  }

  /**
   * Returns the existing account that posts under a sender name.
   *
   * @param name the sender name in the request
   */
  public Optional<UserId> findWriter(Webhook webhook, String name) {
    Map<String, UserId> writers = store.writers(webhook.id());
    UserId writer = writers.get(displayName(webhook, name));
    return Optional.ofNullable(
        writer == null && writers.size() >= MOST_WRITERS ? writers.get(webhook.name()) : writer);
  }

  /**
   * Like {@link #findWriter}, but creates a missing account. The account cannot sign in.
   *
   * @return empty when the webhook was deleted
   */
  public Optional<UserId> writer(Webhook webhook, String name) {
    return store
        .addWriter(webhook.id(), account(displayName(webhook, name)), MOST_WRITERS)
        .or(() -> store.addWriter(webhook.id(), account(webhook.name()), Integer.MAX_VALUE));
  }

  private static String displayName(Webhook webhook, String name) {
    return AccountRules.displayName(cut(name, LONGEST_NAME)).orElse(webhook.name());
  }

  /**
   * The username ends with the id, so it is always available and does not take a name that a user
   * might want.
   */
  private NewUser account(String name) {
    UserId id = new UserId(ids.getAsLong());
    String letters = name.replaceAll("[^\\p{L}\\p{Nd}]+", "-").replaceAll("^-|-$", "");
    String base = AccountRules.newUsername(letters).orElse("webhook");
    return new NewUser(id, cut(base, LONGEST_USERNAME) + "-" + id, name, null, clock.instant());
  }

  private static String cut(String text, int longest) {
    return text.codePointCount(0, text.length()) <= longest
        ? text
        : text.substring(0, text.offsetByCodePoints(0, longest));
  }
}
