/**
 * Adapter for delivery over Redis pub/sub, with one channel per gateway.
 *
 * <p>A gateway registers the rooms that it holds in Redis ({@link
 * io.kodama.delivery.redis.Registration}) and subscribes to its channel ({@link
 * io.kodama.delivery.redis.Subscription}). A publisher looks up the gateways for all queued hints
 * in one round trip and publishes one envelope to each ({@link
 * io.kodama.delivery.redis.Publisher}). Envelopes are numbered, so that a gateway detects a lost
 * one ({@link io.kodama.delivery.redis.Continuity}). {@link io.kodama.delivery.redis.RedisDelivery}
 * documents the data in Redis.
 */
@NullMarked
package io.kodama.core.delivery.redis;

import org.jspecify.annotations.NullMarked;
