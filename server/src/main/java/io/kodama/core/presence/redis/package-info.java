/**
 * Presence in Redis. {@link io.kodama.core.presence.redis.RedisPresence} documents the keys and the
 * design. {@code PresenceSessions} keeps this process's sessions in the {@code PresenceRegistry},
 * and {@code Watches} learns of remote changes through {@code PresenceChangeFeed}.
 */
@NullMarked
package io.kodama.core.presence.redis;

import org.jspecify.annotations.NullMarked;
