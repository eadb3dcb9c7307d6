/**
 * Live events over Redis pub/sub, with one channel per subscribed room. {@link
 * io.kodama.live.redis.RedisLiveBus} documents the keys.
 */
@NullMarked
package io.kodama.core.live.redis;

import org.jspecify.annotations.NullMarked;
