/**
 * Live events over Redis pub/sub, with one channel per subscribed room. {@link
 * io.kodama.core.live.redis.RedisLiveEventBus} documents the keys.
 */
@NullMarked
package io.kodama.core.live.redis;

import org.jspecify.annotations.NullMarked;
