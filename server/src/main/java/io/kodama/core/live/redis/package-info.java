/**
 * Adapter: live events over Redis pub/sub, one channel for each room that somebody watches. {@link
 * io.kodama.live.redis.RedisLiveBus} lists what it keeps there.
 */
@NullMarked
package io.kodama.core.live.redis;

import org.jspecify.annotations.NullMarked;
