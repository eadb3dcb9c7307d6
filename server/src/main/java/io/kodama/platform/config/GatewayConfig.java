package io.kodama.platform.config;

import java.time.Duration;

/**
 * The gateway's connection limits.
 *
 * @param helloTimeout how long a new socket may take to authenticate
 * @param heartbeat the ping interval; a connection that is idle for twice as long is closed
 * @param maxFrameBytes the maximum size of a client frame
 * @param outboxBytes the maximum bytes queued for one client; beyond it the client is considered
 *     too slow
 * @param connectionsPerUser the maximum number of connected devices per user
 * @param messages the rate limit for {@code send} frames per connection
 * @param signals the rate limit for {@code typing} and {@code watch_presence} frames per connection
 * @param maxWatched the maximum number of users whose presence one connection may watch
 * @param maxQueueDelay the storage delay beyond which new messages are rejected
 * @param maxConnections the maximum number of sockets in this process
 * @param drain how long a graceful shutdown may take
 */
public record GatewayConfig(
    Duration helloTimeout,
    Duration heartbeat,
    int maxFrameBytes,
    int outboxBytes,
    int connectionsPerUser,
    Rate messages,
    Rate signals,
    int maxWatched,
    Duration maxQueueDelay,
    int maxConnections,
    Duration drain) {}
