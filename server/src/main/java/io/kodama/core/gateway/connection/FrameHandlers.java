package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.call.CallRouter;
import io.kodama.core.gateway.connection.ConnectionState.Identity;
import io.kodama.core.gateway.live.LiveEventService;
import io.kodama.core.gateway.rooms.HistoryReader;
import io.kodama.core.gateway.rooms.ReadMarkerHandler;
import io.kodama.core.gateway.rooms.RoomFeeds;
import io.kodama.core.gateway.userstate.PresenceSubscriptions;
import io.kodama.core.gateway.userstate.ProfileSender;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.model.Ids;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;

/** The frame handlers and services that all connections of a gateway share. */
public record FrameHandlers(
    GatewayConfig config,
    InstantSource clock,
    Metrics metrics,
    ConnectionRegistry connections,
    RoomFeeds feeds,
    HandshakeHandler handshake,
    SendFrameHandler sender,
    ReadMarkerHandler readMarkers,
    TypingHandler typingIndicators,
    HistoryReader history,
    PresenceSubscriptions watches,
    ProfileSender profiles,
    LiveEventService live,
    CallRouter calls) {

  /** Routes a frame of an open connection to its handler. Call on the connection's event loop. */
  void dispatch(GatewayConnection connection, Identity identity, ClientFrame frame) {
    switch (frame) {
      case ClientFrame _ when hasMalformedRoomId(frame) ->
          connection.reject(
              frame,
              frame instanceof ClientFrame.Event ? ErrorCode.NOT_FOUND : ErrorCode.NOT_MEMBER,
              "room_id must be a room ID",
              null);
      case ClientFrame.Send _ when connection.isFinishing() ->
          connection.reject(
              frame,
              ErrorCode.BUSY,
              "The server is restarting. Reconnect and try again.",
              Duration.ofMillis(1));
      case ClientFrame.Send _ when !handshake.mayWrite(identity) ->
          connection.reject(frame, ErrorCode.BAD_REQUEST, "This bot has read-only access.", null);
      case ClientFrame.Send send -> sender.send(connection, identity, send);
      case ClientFrame.Question request -> connection.historyQueue().add(request);
      case ClientFrame.Read read -> readMarkers.read(connection, read);
      case ClientFrame.Delivered delivered ->
          readMarkers.delivered(connection, identity.receiptDevice(), delivered);
      case ClientFrame.Typing typing -> typingIndicators.typing(connection, identity, typing);
      case ClientFrame.Focus _ when !connection.usesFocus() ->
          connection.reject(
              frame, ErrorCode.BAD_REQUEST, "List focus in the features of hello first.", null);
      case ClientFrame.Focus focus -> readMarkers.focus(connection, focus);
      case ClientFrame.WatchPresence watched when watched.userIds().size() > config.maxWatched() ->
          connection.reject(
              frame,
              ErrorCode.BAD_REQUEST,
              "user_ids can have at most " + config.maxWatched() + " users.",
              null);
      case ClientFrame.WatchPresence watched -> connection.watchPresence(watched);
      case ClientFrame.WatchProfiles watched -> connection.watchProfiles(watched);
      case ClientFrame.Watch watched -> connection.live().watch(watched);
      case ClientFrame.Event _ when !handshake.mayWrite(identity) ->
          connection.reject(frame, ErrorCode.NOT_ALLOWED, "This bot has read-only access.", null);
      case ClientFrame.Event event -> connection.live().publish(event);
      case ClientFrame.Signal signal when Ids.parse(signal.callId()).isEmpty() ->
          connection.reject(frame, ErrorCode.NOT_FOUND, "call_id must be a call ID", null);
      case ClientFrame.Signal signal -> calls.signal(connection, signal);
      case ClientFrame.Ping _ -> connection.send(ServerFrames.pong(clock.instant()));
      case ClientFrame.Hello hello when addsOptions(hello, connection) ->
          connection.reject(
              frame,
              ErrorCode.BAD_REQUEST,
              "Only the first hello can turn on changes, people, features or epoch. Reconnect to change them.",
              null);
      case ClientFrame.Hello hello -> handshake.renewToken(connection, identity, hello);
      case ClientFrame.Malformed malformed ->
          connection.reject(frame, ErrorCode.BAD_REQUEST, malformed.reason(), null);
    }
  }

  private static boolean hasMalformedRoomId(ClientFrame frame) {
    return switch (frame) {
      case ClientFrame.Send send -> send.roomId().isEmpty();
      case ClientFrame.Question question -> question.roomId().isEmpty();
      case ClientFrame.Read read -> read.roomId().isEmpty();
      case ClientFrame.Delivered delivered -> delivered.roomId().isEmpty();
      case ClientFrame.Typing typing -> typing.roomId().isEmpty();
      case ClientFrame.Event event -> event.roomId().isEmpty();
      default -> false;
    };
  }

  /** Returns whether a repeated hello requests frames that the connection does not receive. */
  private static boolean addsOptions(ClientFrame.Hello hello, GatewayConnection connection) {
    return (hello.changes() && !connection.wantsChanges())
        || (hello.people() && !connection.wantsProfileChanges())
        || (hello.epoch() != null && !connection.usesEpochs())
        || !connection.features().containsAll(hello.features());
  }
}
