/**
 * Adapter for delivery over Redis pub/sub, with one channel per gateway.
 *
 * <p>A gateway registers the rooms that it holds in Redis ({@link
 * io.kodama.core.delivery.redis.RedisRoomRegistration}) and subscribes to its channel ({@link
 * io.kodama.platform.redis.RedisChannelSubscription}). A publisher looks up the gateways for all
 * queued hints in one round trip and publishes one envelope to each ({@link
 * io.kodama.core.delivery.redis.RedisHintPublisher}). Envelopes are numbered, so that a gateway
 * detects a lost one ({@link io.kodama.core.delivery.redis.EnvelopeGapDetector}). {@link
 * io.kodama.core.delivery.redis.RedisDelivery} documents the data in Redis.
 */
@NullMarked
package io.kodama.core.delivery.redis;

import org.jspecify.annotations.NullMarked;
