/**
 * Adapter: presence in Redis. {@link io.kodama.presence.redis.RedisPresence} tells which keys there
 * are and why; {@code Sessions} keeps this process's sessions in the {@code Registry}, {@code
 * Watches} learns through {@code ChangeFeed} what changed elsewhere.
 */
@NullMarked
package io.kodama.core.presence.redis;

import org.jspecify.annotations.NullMarked;
