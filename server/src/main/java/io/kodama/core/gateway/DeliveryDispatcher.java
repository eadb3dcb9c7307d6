package io.kodama.core.gateway;

import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.DeliveryInbox.Receiver;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.gateway.coalesce.LargeRoomMarkers;
import io.kodama.core.gateway.connection.ConnectionRegistry;
import io.kodama.core.gateway.connection.GatewayConnection;
import io.kodama.core.gateway.rooms.ActivityFrame;
import io.kodama.core.gateway.rooms.GatewayReconciler;
import io.kodama.core.gateway.rooms.MessageChangeDispatcher;
import io.kodama.core.gateway.rooms.RoomFeeds;
import io.kodama.core.gateway.rooms.TypingDispatcher;
import io.kodama.core.gateway.socket.GatewayErrors;
import io.kodama.core.intake.QueueDelayAdmissionControl;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.protocol.CloseCode;
import io.kodama.core.protocol.ProtocolFeature;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Dispatches each kind of delivery hint to its handler. */
final class DeliveryDispatcher implements Receiver {

  private final ConnectionRegistry connections;
  private final RoomFeeds feeds;
  private final MessageChangeDispatcher revisions;
  private final TypingDispatcher typing;
  private final ChangeLogConsumers consumers;
  private final GatewayReconciler reconciler;
  private final QueueDelayAdmissionControl delay;
  private final SendingRules rules;

  DeliveryDispatcher(
      ConnectionRegistry connections,
      RoomFeeds feeds,
      MessageChangeDispatcher revisions,
      TypingDispatcher typing,
      ChangeLogConsumers consumers,
      GatewayReconciler reconciler,
      QueueDelayAdmissionControl delay,
      SendingRules rules) {
    this.connections = connections;
    this.feeds = feeds;
    this.revisions = revisions;
    this.typing = typing;
    this.consumers = consumers;
    this.reconciler = reconciler;
    this.delay = delay;
    this.rules = rules;
  }

  @Override
  public void onMessages(List<Message> messages, Instant committedAt) {
    messages.forEach(message -> delay.onStored(MessageKey.of(message)));
    messages.forEach(rules::onStored);
    feeds.accept(messages, committedAt);
  }

  @Override
  public void onSignal(RoomSignal signal) {
    switch (signal) {
      case RoomSignal.ReadMoved(var room, var user, long seq) -> {
        ReadMarker marker = new ReadMarker(room, user, seq);
        boolean essential =
            feeds.findMarkers(room).map(markers -> markers.onRead(marker)).orElse(true);
        feeds.broadcast(room, essential, () -> ActivityFrame.read(room, user, seq, essential));
        consumers.markers().sendRead(room, user, seq);
      }
      case RoomSignal.ReadAgain(var room, var user, long seq) ->
          consumers.markers().sendRead(room, user, seq);
      case RoomSignal.MarkedUnread(var room, var user, long readSeq, long unread) ->
          consumers.markers().sendUnread(room, user, readSeq, unread);
      case RoomSignal.Typing indicator -> typing.dispatch(indicator);
      case RoomSignal.Ephemeral(var room, var user, String frame) ->
          connections.sendToMember(
              room,
              user,
              connection -> connection.features().contains(ProtocolFeature.EPHEMERAL),
              frame.getBytes(StandardCharsets.UTF_8));
      case RoomSignal.MessagesChanged(var room, long rev, var change) ->
          revisions.onRevision(room, rev, change);
    }
  }

  @Override
  public CompletionStage<Void> onChange(RoomChange change) {
    if (change instanceof RoomChange.MembersRemoved(RoomId room, List<UserId> users)) {
      feeds.findMarkers(room).ifPresent(markers -> markers.onMembersRemoved(users));
    }
    typing.onRoomChange(change.roomId());
    return consumers.rooms().apply(change);
  }

  @Override
  public void onStateChange(StateChange change) {
    consumers.state().onHint(change);
  }

  @Override
  public void onDirective(ConnectionDirective directive) {
    connections
        .find(directive.connectionId())
        .ifPresent(
            connection -> connection.shard().execute(() -> applyDirective(connection, directive)));
  }

  private static void applyDirective(GatewayConnection connection, ConnectionDirective directive) {
    switch (directive) {
      case ConnectionDirective.DraftRejected rejected ->
          connection.sendError(
              GatewayErrors.code(Reason.of(rejected.reason())),
              Reason.of(rejected.reason()).text(),
              new ErrorSubject(rejected.clientId().toString(), rejected.roomId().toString()),
              null);
      case ConnectionDirective.Replaced _ -> connection.close(CloseCode.REPLACED);
    }
  }

  @Override
  public void onPossibleLoss() {
    feeds
        .rooms()
        .forEach(room -> feeds.findMarkers(room).ifPresent(LargeRoomMarkers::onPossibleLoss));
    reconciler.onPossibleLoss();
    consumers.state().onPossibleLoss();
  }
}
