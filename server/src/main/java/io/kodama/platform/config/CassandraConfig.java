package io.kodama.platform.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A Cassandra, or what speaks as one, that keeps the messages.
 *
 * @param nodes some of its nodes, {@code host:port}; they name the others
 * @param datacenter the one to use; empty for that of the nodes
 * @param user empty where it asks for none
 * @param isEncrypted whether connections are by TLS only
 * @param authority who vouches for the nodes: PEM, or the path of such a file; empty for those whom
 *     Java knows
 * @param copies how many each data centre keeps, for a keyspace that is yet to be made; empty for
 *     the usual number in the one that is used
 * @param takesNew whether new messages go there; otherwise it is only read
 * @param stay how long a message is in PostgreSQL that was changed, or is more than its text
 * @param timeout how long a call may take with everything that is tried again
 */
public record CassandraConfig(
    List<String> nodes,
    Optional<String> datacenter,
    String keyspace,
    String user,
    String password,
    boolean isEncrypted,
    String authority,
    Map<String, Integer> copies,
    boolean takesNew,
    Duration stay,
    Duration timeout) {

  /** The setting that names who vouches for the nodes. */
  public static final String AUTHORITY = "cassandra.tls-authority";

  /** Without the password. */
  @Override
  public String toString() {
    return "CassandraConfig[nodes=%s, keyspace=%s, user=%s]".formatted(nodes, keyspace, user);
  }
}
