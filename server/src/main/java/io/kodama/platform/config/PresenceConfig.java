package io.kodama.platform.config;

import java.time.Duration;

/**
 * Presence.
 *
 * @param lease how long a device counts as connected without renewal; renewed three times per lease
 * @param grace how long a user stays online after the last device disconnects
 */
public record PresenceConfig(Duration lease, Duration grace) {}
