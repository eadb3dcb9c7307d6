package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stored API keys, newest first.
 *
 * @param hasConfiguredKey whether the {@code api-key} setting defines another key
 * @param maxLifetimeS the maximum lifetime in seconds, or null if there is none
 */
public record ApiKeyList(
    List<ApiKey> apiKeys, boolean hasConfiguredKey, @Nullable Long maxLifetimeS) {}
