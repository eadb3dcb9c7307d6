package io.kodama.core.gateway;

import io.kodama.core.gateway.ConnectionState.Identity;
import io.kodama.core.gateway.call.CallRouter;
import io.kodama.core.gateway.live.LiveEventService;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;

/** The frame handlers and services that all connections of a gateway share. */
record FrameHandlers(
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
      case ClientFrame.Read read -> readMarkers.read(connection, identity, read);
      case ClientFrame.Delivered delivered ->
          readMarkers.delivered(connection, identity, delivered);
      case ClientFrame.Typing typing -> typingIndicators.typing(connection, identity, typing);
      case ClientFrame.Focus _ when !connection.usesFocus() ->
          connection.reject(
              frame, ErrorCode.BAD_REQUEST, "List focus in the features of hello first.", null);
      case ClientFrame.Focus focus -> readMarkers.focus(connection, focus);
      case ClientFrame.WatchPresence watched when watched.userIds().size() > config.maxWatched() ->
          connection.reject(
              frame,
              ErrorCode.BAD_REQUEST,
              "A connection can watch at most " + config.maxWatched() + " users.",
              null);
      case ClientFrame.WatchPresence watched -> connection.watchPresence(watched);
      case ClientFrame.WatchProfiles watched -> connection.watchProfiles(watched);
      case ClientFrame.Watch watched -> connection.live().watch(watched);
      case ClientFrame.Event _ when !handshake.mayWrite(identity) ->
          connection.reject(frame, ErrorCode.NOT_ALLOWED, "This bot has read-only access.", null);
      case ClientFrame.Event event -> connection.live().publish(event);
      case ClientFrame.Signal signal -> calls.signal(connection, signal);
      case ClientFrame.Ping _ -> connection.send(ServerFrames.pong(clock.instant()));
      case ClientFrame.Hello hello -> handshake.renewToken(connection, identity, hello);
      case ClientFrame.Malformed malformed ->
          connection.reject(frame, ErrorCode.BAD_REQUEST, malformed.reason(), null);
    }
  }
}
