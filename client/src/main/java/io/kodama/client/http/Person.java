package io.kodama.client.http;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A user as shown to administrators.
 *
 * @param deactivated whether the account is blocked
 * @param lastSeen null if unknown
 */
public record Person(
    String userId,
    String username,
    String displayName,
    @Nullable String email,
    boolean admin,
    boolean deactivated,
    @Nullable Instant lastSeen,
    Instant createdAt) {}
