package io.kodama.core.gateway;

import io.kodama.core.gateway.live.LiveEvents;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.telemetry.Metrics;
import java.time.InstantSource;

/** The frame handlers and services that all connections of a gateway share. */
record Handlers(
    GatewayConfig config,
    InstantSource clock,
    Metrics metrics,
    Connections connections,
    RoomFeeds feeds,
    Joiner joiner,
    Sender sender,
    Signals signals,
    History history,
    Watches watches,
    LiveEvents live) {}
