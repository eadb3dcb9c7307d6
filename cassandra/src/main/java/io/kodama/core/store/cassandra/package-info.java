/**
 * An implementation of {@link io.kodama.core.store.RemoteMessageStore} for Cassandra and ScyllaDB.
 * The server loads it only when Cassandra nodes are configured.
 *
 * <p>{@link io.kodama.core.store.cassandra.CassandraService} opens the store. The statements are in
 * {@code cql/messages.cql}, and {@link io.kodama.core.store.cassandra.QueryExecutor} executes them
 * concurrently with retries.
 */
@NullMarked
package io.kodama.core.store.cassandra;

import org.jspecify.annotations.NullMarked;
