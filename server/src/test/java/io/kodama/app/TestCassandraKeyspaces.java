package io.kodama.app;

import io.kodama.TestFolders;
import io.kodama.core.store.CassandraConfig;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.local.CassandraNode;
import io.kodama.platform.runtime.StartupException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Keyspaces on one Cassandra node for the JVM, connected in the same way as by a server. */
public final class TestCassandraKeyspaces {

  private static final AtomicInteger KEYSPACES = new AtomicInteger();
  private static final CassandraNode NODE = start();

  private TestCassandraKeyspaces() {}

  /** Connects to a new keyspace. */
  public static RemoteMessageStore create() {
    CassandraConfig config =
        new CassandraConfig(
            List.of("127.0.0.1:" + NODE.port()),
            Optional.empty(),
            "test" + KEYSPACES.incrementAndGet(),
            "kodama",
            "",
            false,
            "",
            Map.of(),
            true,
            Duration.ZERO,
            Duration.ofMinutes(1));
    try {
      return RemoteStoreConnector.connect(config, Duration.ofMinutes(2));
    } catch (StartupException e) {
      throw new AssertionError(e);
    }
  }

  private static CassandraNode start() {
    // By default, the driver waits a second after each schema change for further ones.
    System.setProperty("datastax-java-driver.advanced.metadata.schema.debouncer.window", "20ms");
    System.setProperty(
        CassandraNode.LIBRARIES_PROPERTY,
        Path.of("../deploy/cassandra/target/lib").toAbsolutePath().toString());
    CassandraNode node =
        CassandraNode.temporary(TestFolders.untilExit("kodama-cassandra", () -> NODE.kill()), 1)
            .getFirst();
    node.setJvmFlags("-XX:TieredStopAtLevel=1");
    node.start();
    return node;
  }
}
