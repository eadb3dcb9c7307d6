package io.kodama.client.http;

import org.jspecify.annotations.Nullable;

/**
 * A bot command available in a room.
 *
 * @param hint a description of its arguments
 * @param userId the bot's user ID
 */
public record Command(
    String name, @Nullable String hint, @Nullable String description, String userId) {}
