/**
 * Load balancing in a cluster. {@link io.kodama.core.balance.ConnectionRebalancer} evens out the
 * connections of gateways.
 *
 * <p>{@link io.kodama.core.balance.WorkerRegistry} tracks live workers. Partitions are divided
 * among them by {@link io.kodama.core.balance.RendezvousHashing} hashing. This only balances load;
 * the ingest log guarantees one reader per partition. Adapters: {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.core.balance;

import org.jspecify.annotations.NullMarked;
