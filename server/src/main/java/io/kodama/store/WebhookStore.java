package io.kodama.store;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Addresses at which programs write into a room. Any thread; blocks. */
public interface WebhookStore {

  /** Most of a room. */
  int MOST = 50;

  /** Keeps a new one; false when its room has {@link #MOST}. */
  boolean add(Webhook webhook, TokenHash secret, Actor by);

  List<Webhook> list(RoomId room);

  Optional<Webhook> find(TokenHash secret);

  /** The one by which an account writes. */
  Optional<Webhook> ofWriter(UserId user);

  /** Notes when it was used last. */
  void use(long id, Instant now);

  /** Ends one; false when the room has none like it. */
  boolean remove(long id, RoomId room, Actor by, Instant now);

  /** The accounts in whose names it writes, by the names that programs gave themselves. */
  Map<String, UserId> writers(long id);

  /**
   * Creates a bot account for a webhook, unless the webhook has one with that display name.
   *
   * @param most the limit of accounts for this webhook
   * @return the account with that display name; empty when the limit is reached or the webhook was
   *     deleted
   */
  Optional<UserId> addWriter(long id, UserStore.NewUser account, int most);

  /**
   * @param usedAt to the hour; null for never
   * @param program what is called when somebody presses a button; null where it gives none
   */
  record Webhook(
      long id,
      RoomId roomId,
      String name,
      UserId madeBy,
      Instant createdAt,
      @Nullable Instant usedAt,
      @Nullable Program program) {}
}
