/**
 * Messages in Cassandra, or in ScyllaDB, which speaks the same: an adapter of {@link
 * io.kodama.store.RemoteMessageStore} that a server loads only when it is told of nodes.
 *
 * <p>{@link io.kodama.store.cassandra.CassandraService} opens it; what is said to the nodes stands
 * in {@code cql/messages.cql}; {@link io.kodama.store.cassandra.Requests} says it, many things at a
 * time and again where that helps.
 */
@NullMarked
package io.kodama.core.store.cassandra;

import org.jspecify.annotations.NullMarked;
