package io.kodama.core.gateway;

import io.kodama.core.delivery.DeliveryInbox.Receiver;
import io.kodama.core.delivery.Directive;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.intake.Outcome.Reason;
import io.kodama.core.intake.QueueDelay;
import io.kodama.core.protocol.CloseCode;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.protocol.ServerFrames.Subject;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Dispatches each kind of delivery hint to its handler. */
public final class Deliveries implements Receiver {

  private final Connections connections;
  private final RoomFeeds feeds;
  private final Revisions revisions;
  private final RoomChanges changes;
  private final Reconciler reconciler;
  private final QueueDelay delay;

  Deliveries(
      Connections connections,
      RoomFeeds feeds,
      Revisions revisions,
      RoomChanges changes,
      Reconciler reconciler,
      QueueDelay delay) {
    this.connections = connections;
    this.feeds = feeds;
    this.revisions = revisions;
    this.changes = changes;
    this.reconciler = reconciler;
    this.delay = delay;
  }

  @Override
  public void onMessages(List<Message> messages, Instant committedAt) {
    messages.forEach(message -> delay.arrived(MessageKey.of(message)));
    feeds.accept(messages, committedAt);
  }

  @Override
  public void onSignal(RoomSignal signal) {
    switch (signal) {
      case RoomSignal.ReadMoved(var room, var user, long seq) ->
          feeds.tell(RoomFrame.signal(room, ServerFrames.read(room, user, seq), null));
      case RoomSignal.ReadAgain(var room, var user, long seq) ->
          tellOwn(room, user, false, ServerFrames.read(room, user, seq));
      case RoomSignal.MarkedUnread(var room, var user, long readSeq, long unread) ->
          tellOwn(room, user, true, ServerFrames.unread(room, readSeq, unread));
      case RoomSignal.Typing(var room, var user, boolean isTyping) ->
          feeds.tell(RoomFrame.signal(room, ServerFrames.typing(room, user, isTyping), user));
      case RoomSignal.Changed(var room, long rev) -> revisions.hear(room, rev);
    }
  }

  /**
   * Sends a frame to a member's own connections.
   *
   * @param ofChanges whether to send only to connections that subscribed to changes
   */
  private void tellOwn(RoomId room, UserId user, boolean ofChanges, byte[] frame) {
    for (Connection connection : connections.of(user)) {
      connection
          .shard()
          .execute(
              () -> {
                if (connection.isIn(room) && (connection.hearsChanges() || !ofChanges)) {
                  connection.send(frame);
                }
              });
    }
  }

  @Override
  public CompletionStage<Void> onChange(RoomChange change) {
    return changes.apply(change);
  }

  @Override
  public void onStateChange(StateChange change) {
    for (Connection connection : connections.of(change.userId())) {
      connection.sendState(change.topic(), change.roomId());
    }
  }

  @Override
  public void onDirective(Directive directive) {
    connections
        .find(directive.connectionId())
        .ifPresent(connection -> connection.shard().execute(() -> obey(connection, directive)));
  }

  private static void obey(Connection connection, Directive directive) {
    switch (directive) {
      case Directive.DraftRefused refused ->
          connection.error(
              Refusals.code(Reason.of(refused.reason())),
              Reason.of(refused.reason()).text(),
              new Subject(refused.clientId().toString(), refused.roomId().toString()),
              null);
      case Directive.Replaced _ -> connection.close(CloseCode.REPLACED);
    }
  }

  @Override
  public void onPossibleLoss() {
    reconciler.possibleLoss();
  }
}
