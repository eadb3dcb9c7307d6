package io.kodama.client.http;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A download URL issued to the caller, for browsers and programs that send no token.
 *
 * @param url a server path or an absolute URL
 * @param previewUrl the URL of the smallest thumbnail, or null if there is none
 */
public record FileLink(String fileId, String url, @Nullable String previewUrl, Instant expiresAt) {}
