package io.kodama.client.frame;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A button below a message. The bot that sent the message is notified of each press.
 *
 * @param id 1 to 64 characters, unique within the message
 * @param label 1 to 64 characters
 * @param style {@code primary}, {@code danger} or null
 */
public record Button(
    String id, String label, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String style) {}
