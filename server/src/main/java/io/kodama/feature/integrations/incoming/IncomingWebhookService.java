package io.kodama.feature.integrations.incoming;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.Secrets;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.integrations.bots.CallbackEndpoint;
import io.kodama.feature.integrations.incoming.IncomingWebhookStore.IncomingWebhook;
import io.kodama.model.CodePoints;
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
public final class IncomingWebhookService {

  /**
   * Maximum number of sender names per webhook. Further names post under the webhook's own name.
   */
  private static final int MAX_SENDERS = 20;

  /** Leaves room for a hyphen and an id. */
  private static final int MAX_USERNAME_PREFIX_LENGTH = 40;

  private static final int MAX_NAME_LENGTH = 64;
  private static final Duration USAGE_UPDATE_INTERVAL = Duration.ofHours(1);

  private final IncomingWebhookStore store;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public IncomingWebhookService(IncomingWebhookStore store, LongSupplier ids, InstantSource clock) {
    this.store = store;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * A new webhook.
   *
   * @param secret returned only once
   */
  public record Created(IncomingWebhook webhook, String secret) {}

  /**
   * Creates a webhook. Returns empty if the room already has {@link
   * IncomingWebhookStore#MAX_WEBHOOKS_PER_ROOM}.
   *
   * @param callback the callback for button presses, or null
   */
  public Optional<Created> create(
      RoomId room, String name, @Nullable CallbackEndpoint callback, UserId creator, Actor actor) {
    IncomingWebhook webhook =
        new IncomingWebhook(ids.getAsLong(), room, name, creator, clock.instant(), null, callback);
    String secret = secrets.newCode();
    return store.add(webhook, Secrets.hash(secret), actor)
        ? Optional.of(new Created(webhook, secret))
        : Optional.empty();
  }

  /** Returns the error for an empty result of {@link #create}. */
  public static ApiException tooMany() {
    return ApiException.invalid(
        "A room can have at most %d incoming webhooks. Delete one first."
            .formatted(IncomingWebhookStore.MAX_WEBHOOKS_PER_ROOM));
  }

  public List<IncomingWebhook> list(RoomId room) {
    return store.list(room);
  }

  /** Finds a webhook by its secret and records the use. */
  public Optional<IncomingWebhook> find(String secret) {
    Optional<IncomingWebhook> found = store.find(Secrets.hash(secret));
    found.ifPresent(this::recordUse);
    return found;
  }

  /** Finds the webhook that posts through an account. */
  public Optional<IncomingWebhook> findBySender(UserId user) {
    return store.findByBotAccount(user);
  }

  /** Records the time of last use, accurate to the hour. */
  public void recordUse(IncomingWebhook webhook) {
    Instant now = clock.instant();
    Instant last = webhook.usedAt();
    if (last == null || last.plus(USAGE_UPDATE_INTERVAL).isBefore(now)) {
      store.recordUse(webhook.id(), now);
    }
  }

  /**
   * Deletes a webhook.
   *
   * @return its sender accounts, or empty if the room has no such webhook
   */
  public Optional<List<UserId>> delete(long id, RoomId room, Actor actor) {
    List<UserId> senders = List.copyOf(store.listBotAccounts(id).values());
    return store.delete(id, room, actor, clock.instant()) ? Optional.of(senders) : Optional.empty();
  }

  /**
   * Returns the existing account that posts under a sender name.
   *
   * @param name the sender name in the request
   */
  public Optional<UserId> findSender(IncomingWebhook webhook, String name) {
    Map<String, UserId> senders = store.listBotAccounts(webhook.id());
    UserId sender = senders.get(displayName(webhook, name));
    return Optional.ofNullable(
        sender == null && senders.size() >= MAX_SENDERS ? senders.get(webhook.name()) : sender);
  }

  /**
   * Like {@link #findSender}, but creates a missing account. The account cannot sign in.
   *
   * @return empty when the webhook was deleted
   */
  public Optional<UserId> getOrCreateSender(IncomingWebhook webhook, String name) {
    return store
        .addBotAccount(webhook.id(), newSenderAccount(displayName(webhook, name)), MAX_SENDERS)
        .or(
            () ->
                store.addBotAccount(
                    webhook.id(), newSenderAccount(webhook.name()), Integer.MAX_VALUE));
  }

  private static String displayName(IncomingWebhook webhook, String name) {
    return AccountRules.displayName(CodePoints.truncate(name, MAX_NAME_LENGTH))
        .orElse(webhook.name());
  }

  /**
   * The username ends with the id, so it is always available and does not take a name that a user
   * might want.
   */
  private NewUser newSenderAccount(String name) {
    UserId id = new UserId(ids.getAsLong());
    String slug = name.replaceAll("[^\\p{L}\\p{Nd}]+", "-").replaceAll("^-|-$", "");
    String base = AccountRules.newUsername(slug).orElse("webhook");
    return new NewUser(
        id,
        CodePoints.truncate(base, MAX_USERNAME_PREFIX_LENGTH) + "-" + id,
        name,
        null,
        clock.instant());
  }
}
