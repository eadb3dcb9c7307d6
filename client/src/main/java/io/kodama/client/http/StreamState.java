package io.kodama.client.http;

/**
 * The state of a streamed answer.
 *
 * @param text the text so far, or the final text once {@code streaming} is false
 */
public record StreamState(String text, boolean streaming) {}
