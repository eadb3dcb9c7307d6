package io.kodama.core.store;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A Cassandra or compatible cluster that stores messages.
 *
 * @param nodes the contact points, as {@code host:port}
 * @param datacenter the local data center; empty for that of the contact points
 * @param user empty if no authentication is required
 * @param isEncrypted whether connections require TLS
 * @param authority the trusted CA certificates, as PEM or a file path; empty for the JVM's trust
 *     store
 * @param replicationFactor the replication factor per data center for a new keyspace; empty for the
 *     default in the local one
 * @param takesNew whether new messages are written there; otherwise it is only read
 * @param stay how long a message that was changed or has more than text stays in PostgreSQL
 * @param timeout the limit for one call, including retries
 */
public record CassandraConfig(
    List<String> nodes,
    Optional<String> datacenter,
    String keyspace,
    String user,
    String password,
    boolean isEncrypted,
    String authority,
    Map<String, Integer> replicationFactor,
    boolean takesNew,
    Duration stay,
    Duration timeout) {

  /** The key of the setting for the trusted CA certificates. */
  public static final String TLS_AUTHORITY_KEY = "cassandra.tls-authority";

  /** Omits the password. */
  @Override
  public String toString() {
    return "CassandraConfig[nodes=%s, keyspace=%s, user=%s]".formatted(nodes, keyspace, user);
  }
}
