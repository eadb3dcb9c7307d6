package io.kodama.feature.integrations.incoming;

import io.kodama.core.api.Announcements;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomNews;
import io.kodama.core.intake.Outcome.Reason;
import io.kodama.core.rest.Problem;
import io.kodama.core.store.Actor;
import io.kodama.core.store.ChangeRules;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.integrations.incoming.WebhookStore.Webhook;
import io.kodama.model.Mentions;
import io.kodama.model.MessageText;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Provides the account under which an incoming webhook posts. Only members can post, so the account
 * has to exist and join before the intake sees the message. A message that the intake would reject
 * is therefore rejected here first, and leaves no account behind. Thread-safe and blocking.
 */
public final class WebhookWriters {

  private static final Map<String, Optional<UserId>> EVERYONE = Map.of("all", Optional.empty());

  private final Webhooks webhooks;
  private final RoomStore rooms;
  private final Announcements announcements;
  private final RoomNews news;
  private final InstantSource clock;

  public WebhookWriters(
      Webhooks webhooks,
      RoomStore rooms,
      Announcements announcements,
      RoomNews news,
      InstantSource clock) {
    this.webhooks = webhooks;
    this.rooms = rooms;
    this.announcements = announcements;
    this.news = news;
    this.clock = clock;
  }

  /**
   * Returns the member of the webhook's room that posts under a sender name.
   *
   * @param texts the messages that it is about to post
   * @throws Problem if the account would have to be created or added for a rejected message
   */
  UserId resolve(Webhook webhook, String name, List<String> texts) {
    return webhooks
        .findWriter(webhook, name)
        .filter(writer -> rooms.membership(webhook.roomId(), writer).isPresent())
        .orElseGet(() -> join(webhook, name, texts));
  }

  private UserId join(Webhook webhook, String name, List<String> texts) {
    RoomId id = webhook.roomId();
    Room room = rooms.find(id).orElseThrow(RoomAccess::absent);
    texts.forEach(text -> requireAcceptable(room, text));
    UserId writer = webhooks.writer(webhook, name).orElseThrow(() -> Problem.notFound("webhook"));
    rooms.putMember(id, writer, Role.MEMBER, webhook.madeBy(), clock.instant());
    rooms
        .find(id)
        .map(found -> Announcements.added(found, List.of(writer)))
        .ifPresent(announcements::changed);
    news.membersChanged(id);
    return writer;
  }

  private static void requireAcceptable(Room room, String text) {
    if (MessageText.check(null, text) == MessageText.Check.NOT_TEXT) {
      throw Problem.invalid(Reason.NOT_TEXT.text());
    }
    if (room.archived()) {
      throw Problem.notAllowed(Reason.ARCHIVED.text());
    }
    if (room.membersCount() > ChangeRules.MAX_NAMED
        && !Mentions.of(Mentions.in(text), EVERYONE).isEmpty()) {
      throw Problem.notAllowed(Reason.NAMES_TOO_MANY.text());
    }
  }

  /** Deletes a webhook and removes its accounts from the room. */
  public void revoke(long id, RoomId room, Actor by) {
    List<UserId> writers =
        webhooks.end(id, room, by).orElseThrow(() -> Problem.notFound("webhook"));
    for (UserId writer : writers) {
      UserId remover = Objects.requireNonNullElse(by.userId(), writer);
      announcements.removed(
          room, writer, rooms.removeMember(room, writer, remover, clock.instant()));
    }
    news.membersChanged(room);
  }
}
