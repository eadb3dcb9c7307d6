package io.kodama.client.http;

import java.time.Instant;

/** Confirms that a message is durable, like an {@code ack} on the WebSocket. */
public record Accepted(String clientId, String status, Instant timestamp) {}
