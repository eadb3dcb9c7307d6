package io.kodama.model;

import org.jspecify.annotations.Nullable;

/**
 * Somebody who is named in a text, and where: from {@code @} to before what follows the name, in
 * Unicode code points.
 *
 * @param userId null for everybody but the writer
 */
public record Mention(int from, int to, @Nullable UserId userId) {}
