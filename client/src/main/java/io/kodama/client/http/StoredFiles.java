package io.kodama.client.http;

import org.jspecify.annotations.Nullable;

/**
 * File storage usage.
 *
 * @param filesBytes the total size, excluding thumbnails
 * @param quota the limit in bytes, or null if there is none
 */
public record StoredFiles(long filesCount, long filesBytes, @Nullable Long quota) {}
