package io.kodama.feature.integrations.incoming;

import io.kodama.core.api.MembershipNotifier;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.api.RoomGuard;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeRules;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.feature.integrations.incoming.IncomingWebhookStore.IncomingWebhook;
import io.kodama.model.Mentions;
import io.kodama.model.MessageText;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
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
public record WebhookSenderResolver(
    IncomingWebhookService webhooks,
    RoomStore rooms,
    RoomGuard guard,
    RoomChangePublisher publisher,
    MembershipNotifier membershipNotifier,
    InstantSource clock) {

  private static final Map<String, Optional<UserId>> EVERYONE = Map.of("all", Optional.empty());

  /**
   * Returns the member of the webhook's room that posts under a sender name.
   *
   * @param texts the messages that it is about to post
   * @throws ApiException if the account would have to be created or added for a rejected message
   */
  public UserId resolve(IncomingWebhook webhook, String name, List<String> texts) {
    return webhooks
        .findSender(webhook, name)
        .filter(sender -> rooms.findMembership(webhook.roomId(), sender).isPresent())
        .orElseGet(() -> join(webhook, name, texts));
  }

  private UserId join(IncomingWebhook webhook, String name, List<String> texts) {
    RoomId id = webhook.roomId();
    Room room = rooms.find(id).orElseThrow(RoomAccess::notFound);
    texts.forEach(text -> requireAcceptable(webhook, room, text));
    UserId sender =
        webhooks
            .getOrCreateSender(webhook, name)
            .orElseThrow(() -> ApiException.notFound("webhook"));
    if (rooms.putMember(id, sender, Role.MEMBER, webhook.madeBy(), clock.instant())
        == PutMemberResult.BANNED) {
      throw RoomAccess.banned();
    }
    rooms
        .find(id)
        .map(found -> RoomChangePublisher.membersAdded(found, List.of(sender)))
        .ifPresent(publisher::publish);
    membershipNotifier.membersChanged(id);
    return sender;
  }

  private void requireAcceptable(IncomingWebhook webhook, Room room, String text) {
    if (MessageText.check(null, text) == MessageText.Check.NOT_TEXT) {
      throw ApiException.invalid(Reason.NOT_TEXT.text());
    }
    guard.require(room, webhook.madeBy(), ActingAs.INCOMING_WEBHOOK, new RoomAction.Post(text));
    if (room.membersCount() > MessageChangeRules.MAX_MENTIONED_USERS
        && !Mentions.resolve(Mentions.findCandidates(text), EVERYONE).isEmpty()) {
      throw ApiException.notAllowed(Reason.NAMES_TOO_MANY.text())
          .withReason(ErrorReason.MENTION_LIMIT);
    }
  }

  /** Deletes a webhook and removes its accounts from the room. */
  public void revoke(long id, RoomId room, Actor actor) {
    List<UserId> senders =
        webhooks.delete(id, room, actor).orElseThrow(() -> ApiException.notFound("webhook"));
    for (UserId sender : senders) {
      UserId remover = Objects.requireNonNullElse(actor.userId(), sender);
      publisher.publishRemoval(
          room, sender, rooms.removeMember(room, sender, remover, clock.instant()));
    }
    membershipNotifier.membersChanged(room);
  }
}
