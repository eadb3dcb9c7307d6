package io.kodama.client.frame;

import org.jspecify.annotations.Nullable;

/**
 * The preview of a link. The fields come from another website, so display them as plain text.
 *
 * @param imageUrl the server's copy of the image; resolve it against the server's base URL
 */
public record LinkPreview(
    String url,
    @Nullable String title,
    @Nullable String description,
    @Nullable String site,
    @Nullable String imageUrl) {}
