/**
 * Presence in Redis. {@link io.kodama.presence.redis.RedisPresence} documents the keys and the
 * design. {@code Sessions} keeps this process's sessions in the {@code Registry}, and {@code
 * Watches} learns of remote changes through {@code ChangeFeed}.
 */
@NullMarked
package io.kodama.core.presence.redis;

import org.jspecify.annotations.NullMarked;
