/**
 * Shared support for the Redis adapters: the process's client, connections, timer and Lua script
 * execution ({@link io.kodama.platform.redis.RedisClients}). It defines no keys; each adapter
 * documents the keys it uses.
 */
@NullMarked
package io.kodama.platform.redis;

import org.jspecify.annotations.NullMarked;
