package io.kodama.core.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import io.kodama.LocalhostCertificate;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyStore;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs in-memory TLS handshakes with a node at 127.0.0.1, which has a reverse DNS name. */
@Tag("system")
@Requires(Program.JAVA17)
class NodeSslEngineFactoryIT {

  private static final byte[] LOOPBACK = {127, 0, 0, 1};

  @TempDir private Path folder;

  @Test
  void shouldAcceptTheAddressOfADiscoveredNodeOnEveryConnection() throws Exception {
    LocalhostCertificate certificate = certificate("ip:127.0.0.1");
    InetAddress discovered = InetAddress.getByAddress(LOOPBACK);

    handshake(certificate, discovered);
    handshake(certificate, discovered);
    assertRejected(certificate, InetAddress.getByAddress("node.test", LOOPBACK));
  }

  @Test
  void shouldAcceptTheReverseNameOfADiscoveredNode() throws Exception {
    String name = InetAddress.getByAddress(LOOPBACK).getHostName();

    handshake(certificate("dns:" + name), InetAddress.getByAddress(LOOPBACK));
  }

  @Test
  void shouldAcceptAnotherNameOnlyForANodeConfiguredWithIt() throws Exception {
    LocalhostCertificate certificate = certificate("dns:node.test,ip:127.0.0.2");

    handshake(certificate, InetAddress.getByAddress("node.test", LOOPBACK));
    assertRejected(certificate, InetAddress.getByAddress(LOOPBACK));
  }

  private static void assertRejected(LocalhostCertificate certificate, InetAddress node) {
    assertThatThrownBy(() -> handshake(certificate, node))
        .isInstanceOf(SSLHandshakeException.class)
        .hasMessageContaining("matching");
  }

  private static void handshake(LocalhostCertificate certificate, InetAddress node)
      throws Exception {
    SSLEngine client =
        new NodeSslEngineFactory(certificate.clientContext())
            .newSslEngine(new DefaultEndPoint(new InetSocketAddress(node, 9042)));
    SSLEngine server = certificate.serverContext().createSSLEngine();
    server.setUseClientMode(false);
    ByteBuffer toServer = ByteBuffer.allocate(1 << 16);
    ByteBuffer toClient = ByteBuffer.allocate(1 << 16);
    client.beginHandshake();
    while (client.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
      step(client, toClient, toServer);
      step(server, toServer, toClient);
    }
    assertThat(client.getSession().getPeerCertificates()).hasSize(1);
  }

  private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    engine.wrap(ByteBuffer.allocate(0), out);
    engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
    in.compact();
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
  }

  private LocalhostCertificate certificate(String names) throws Exception {
    Path store = folder.resolve("node.p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=test",
                "-ext",
                "san=" + names,
                "-keystore",
                store.toString(),
                "-storepass",
                LocalhostCertificate.PASSWORD)
            .start();
    assertThat(keytool.waitFor()).isZero();
    return new LocalhostCertificate(
        store, KeyStore.getInstance(store.toFile(), LocalhostCertificate.PASSWORD.toCharArray()));
  }
}
