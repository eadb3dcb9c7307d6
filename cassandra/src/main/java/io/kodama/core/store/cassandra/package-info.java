/**
 * An implementation of {@link io.kodama.store.RemoteMessageStore} for Cassandra and ScyllaDB. The
 * server loads it only when Cassandra nodes are configured.
 *
 * <p>{@link io.kodama.store.cassandra.CassandraService} opens the store. The statements are in
 * {@code cql/messages.cql}, and {@link io.kodama.store.cassandra.Requests} executes them
 * concurrently with retries.
 */
@NullMarked
package io.kodama.core.store.cassandra;

import org.jspecify.annotations.NullMarked;
