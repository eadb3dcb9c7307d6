package io.kodama.core.store.cassandra;

import static org.awaitility.Awaitility.await;

import io.kodama.LocalhostCertificate;
import io.kodama.core.store.CassandraConfig;
import io.kodama.core.store.RemoteMessageStoreProvider;
import io.kodama.local.CassandraNode;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Provides a single-node Cassandra shared by all tests in the JVM, and helpers to start and connect
 * to other nodes.
 */
final class TestCassandra {

  /** The shared node, which accepts connections with and without TLS. */
  private static final class Shared {
    static final LocalhostCertificate CERTIFICATE = certificate();
    static final CassandraNode NODE = start(1, encryption()).getFirst();

    private static LocalhostCertificate certificate() {
      try {
        Path folder = Files.createTempDirectory("kodama-cassandra-tls");
        folder.toFile().deleteOnExit();
        Path file = folder.resolve("node.p12");
        file.toFile()
            .deleteOnExit(); // deleted before its directory: deleteOnExit runs in reverse order
        return LocalhostCertificate.create(file);
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    private static String encryption() {
      return """
      client_encryption_options:
        enabled: true
        optional: true
        store_type: PKCS12
        keystore: %s
        keystore_password: %s
      """
          .formatted(CERTIFICATE.store(), LocalhostCertificate.PASSWORD);
    }
  }

  static {
    // By default, the driver waits a second after each schema change for further ones.
    System.setProperty("datastax-java-driver.advanced.metadata.schema.debouncer.window", "20ms");
  }

  private TestCassandra() {}

  /** Returns the shared node, and restarts it if a test has killed it. */
  static CassandraNode sharedNode() {
    if (!Shared.NODE.isRunning()) {
      Shared.NODE.setAddress("127.0.0.1");
      Shared.NODE.configure(Shared.encryption());
      Shared.NODE.start();
    }
    return Shared.NODE;
  }

  /** Starts nodes that are stopped at JVM exit at the latest. */
  static List<CassandraNode> start(int count) {
    return start(count, "");
  }

  private static List<CassandraNode> start(int count, String settings) {
    try {
      Path folder = Files.createTempDirectory("kodama-cassandra");
      List<CassandraNode> nodes = CassandraNode.temporary(folder, count);
      nodes.forEach(node -> node.configure(settings));
      nodes.forEach(
          node ->
              node.setJvmFlags(
                  "-XX:+UnlockDiagnosticVMOptions",
                  "-XX:-BytecodeVerificationRemote",
                  "-XX:MetaspaceSize=256m",
                  "-Dorg.apache.cassandra.disable_mbean_registration=true"));
      Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(nodes, folder)));
      nodes.forEach(CassandraNode::launch);
      nodes.forEach(CassandraNode::awaitReady);
      return nodes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void remove(List<CassandraNode> nodes, Path folder) {
    nodes.forEach(CassandraNode::kill);
    try {
      FileTree.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static CassandraConfig shared(String keyspace) {
    return config(List.of(sharedNode()), keyspace, Duration.ofMinutes(1));
  }

  /**
   * Returns a TLS configuration for the shared node, whose certificate is issued to {@code
   * localhost}.
   */
  static CassandraConfig encrypted(String keyspace, String authority) {
    return new CassandraConfig(
        List.of("localhost:" + sharedNode().port()),
        Optional.empty(),
        keyspace,
        "kodama",
        "",
        true,
        authority,
        Map.of(),
        true,
        Duration.ofMinutes(1),
        Duration.ofSeconds(20));
  }

  static LocalhostCertificate certificate() {
    return Shared.CERTIFICATE;
  }

  static CassandraConfig config(List<CassandraNode> nodes, String keyspace, Duration timeout) {
    return new CassandraConfig(
        nodes.stream().map(node -> "127.0.0.1:" + node.port()).toList(),
        Optional.empty(),
        keyspace,
        "kodama",
        "",
        false,
        "",
        Map.of(),
        true,
        Duration.ofMinutes(1),
        timeout);
  }

  /** Connects, retrying until the nodes have discovered each other. */
  static RemoteMessageStoreProvider.ConnectedStore connect(CassandraConfig config) {
    return connect(new CassandraService(), config);
  }

  static RemoteMessageStoreProvider.ConnectedStore connect(
      CassandraService service, CassandraConfig config) {
    return await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
        .until(() -> service.connect(config), store -> store != null);
  }
}
