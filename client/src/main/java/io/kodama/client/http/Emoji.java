package io.kodama.client.http;

/**
 * A custom emoji.
 *
 * @param name the name, written between colons in messages and reactions
 * @param url the image URL on the server, which requires no token
 * @param userId the user who added it, who may no longer exist
 */
public record Emoji(String name, String url, String userId) {}
