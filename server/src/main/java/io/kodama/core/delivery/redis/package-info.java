/**
 * Adapter: delivery over Redis pub/sub, one channel for each gateway.
 *
 * <p>A gateway registers in Redis which rooms it holds ({@link
 * io.kodama.delivery.redis.Registration}) and listens on its channel ({@link
 * io.kodama.delivery.redis.Subscription}). A publisher asks in one round trip which gateways hold
 * the rooms of everything it has to tell, and publishes one envelope to each ({@link
 * io.kodama.delivery.redis.Publisher}). Envelopes are numbered, so that a gateway notices one that
 * was lost ({@link io.kodama.delivery.redis.Continuity}). {@link
 * io.kodama.delivery.redis.RedisDelivery} lists what all of this keeps in Redis.
 */
@NullMarked
package io.kodama.core.delivery.redis;

import org.jspecify.annotations.NullMarked;
