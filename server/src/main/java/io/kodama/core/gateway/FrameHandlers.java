package io.kodama.core.gateway;

import io.kodama.core.gateway.live.LiveEventService;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.telemetry.Metrics;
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
    SignalHandler signals,
    HistoryReader history,
    PresenceSubscriptions watches,
    LiveEventService live) {}
