package io.kodama.client.http;

import org.jspecify.annotations.Nullable;

/**
 * An action that a bot offers everywhere or for a message.
 *
 * @param userId the bot
 * @param type {@code global} or {@code message}
 */
public record Shortcut(
    String userId,
    String botName,
    String type,
    String callbackId,
    String name,
    @Nullable String description) {}
