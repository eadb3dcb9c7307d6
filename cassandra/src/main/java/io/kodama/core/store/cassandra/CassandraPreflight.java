package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.kodama.platform.preflight.Requirement;
import io.kodama.platform.preflight.UnmetRequirement;
import java.util.List;

/** Finds nodes that confirm a write before it is on disk, which is Cassandra's default. */
final class CassandraPreflight {

  private static final SimpleStatement COMMITLOG_SYNC =
      SimpleStatement.newInstance(
          "SELECT value FROM system_views.settings WHERE name = 'commitlog_sync'");

  private CassandraPreflight() {}

  static List<UnmetRequirement> run(CqlSession session) {
    List<String> nodes =
        session.getMetadata().getNodes().values().stream()
            .filter(node -> syncsPeriodically(session, node))
            .map(node -> node.getEndPoint().toString())
            .sorted()
            .toList();
    return nodes.isEmpty()
        ? List.of()
        : List.of(
            new UnmetRequirement(
                Requirement.CASSANDRA_COMMITLOG,
                "A power failure can lose messages, because these Cassandra nodes have commitlog_sync: periodic: %s."
                    .formatted(String.join(", ", nodes))));
  }

  private static boolean syncsPeriodically(CqlSession session, Node node) {
    try {
      Row setting = session.execute(COMMITLOG_SYNC.setNode(node)).one();
      return setting != null && "periodic".equals(setting.getString("value"));
    } catch (DriverException _) {
      return false; // The node is down, it is ScyllaDB, or the user may not read the table.
    }
  }
}
