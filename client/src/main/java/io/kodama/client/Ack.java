package io.kodama.client;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The server's acknowledgement that a message is durable. The {@code seq} arrives later, with the
 * message itself.
 */
public record Ack(UUID clientId, @Nullable Instant timestamp) {}
